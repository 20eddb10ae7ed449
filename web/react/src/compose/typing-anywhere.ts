import { useEffect, type RefObject } from "react";
import { useStable } from "../hooks/resource.js";
import { isCharacter } from "../keyboard.js";
import { focusedElement } from "../layout.js";

const areas = ".qr-panel, .qr-column, .qr-conversation, .qr-root";
const ownsKeys =
  "input, textarea, select, video, dialog, [role=dialog], [contenteditable]";

const targetOf = (event: Event) => event.composedPath()[0] as Partial<Element>;

/** Returns the field of the nearest visible composer, from an area outwards. */
function fieldNear(area?: Element | null): Element | undefined {
  if (!area) return undefined;
  return (
    [...area.querySelectorAll(".qr-composer-bar textarea")].find(
      (one) => getComputedStyle(one).visibility !== "hidden",
    ) ?? fieldNear(area.parentElement?.closest(areas))
  );
}

/**
 * Gives a composer what is typed or pasted while no field has the focus. That applies only if the user has last
 * clicked or focused something in the kit, so the rest of the app's page keeps its shortcuts.
 */
export function useTypingAnywhere(
  field: RefObject<HTMLTextAreaElement | null>,
  onPaste: (data: DataTransfer) => void,
): void {
  const paste = useStable(onPaste);
  useEffect(() => {
    let area = focusedElement()?.closest(areas);
    const takeFocus = (event: Event) => {
      if (
        event.defaultPrevented ||
        targetOf(event).closest?.(ownsKeys) ||
        fieldNear(area) !== field.current
      )
        return false;
      field.current?.focus();
      return field.current?.matches(":focus"); // not behind a modal dialog
    };
    const mounted = new AbortController();
    const { signal } = mounted;
    for (const type of ["pointerdown", "focusin"])
      addEventListener(
        type,
        (event) => (area = targetOf(event).closest?.(areas)),
        { signal, capture: true },
      );
    // The browser types the character into whatever has the focus after this event.
    addEventListener(
      "keydown",
      (event) => isCharacter(event) && takeFocus(event),
      { signal },
    );
    addEventListener(
      "paste",
      (event) => {
        if (!event.clipboardData || !takeFocus(event)) return;
        event.preventDefault();
        paste(event.clipboardData);
      },
      { signal },
    );
    return () => mounted.abort();
  }, [field, paste]);
}
