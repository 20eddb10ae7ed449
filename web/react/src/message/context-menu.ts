import { useRef, useState, type DOMAttributes } from "react";
import type { Point } from "../dialog.js";

/** A menu that a right click has opened. */
export interface ContextMenu {
  anchor: HTMLElement;
  at: Point;
  onClose: () => void;
}

/** Returns an element's open menu, and its handlers. Links, videos, selected text and Shift keep the browser's menu. */
export function useContextMenu(): [
  ContextMenu | undefined,
  DOMAttributes<HTMLElement>,
] {
  const [menu, setMenu] = useState<ContextMenu>();
  const selected = useRef(false);
  return [
    menu,
    {
      // On macOS, the right click itself selects a word.
      onPointerDown({ currentTarget }) {
        const selection = getSelection();
        selected.current =
          selection?.type === "Range" &&
          selection.containsNode(currentTarget, true);
      },
      onContextMenu(event) {
        const { currentTarget: anchor, clientX: x, clientY: y } = event;
        // The whole chat may be inside a dialog.
        const inner = (event.target as Element).closest(
          "a, video, input, textarea, dialog",
        );
        if (
          selected.current ||
          event.shiftKey ||
          event.defaultPrevented ||
          anchor.contains(inner)
        )
          return;
        event.preventDefault();
        setMenu({ anchor, at: { x, y }, onClose: () => setMenu(undefined) });
      },
    },
  ];
}
