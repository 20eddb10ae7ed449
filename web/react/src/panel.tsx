import { useEffect, useMemo, useRef, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { Guard } from "./guard.js";
import { useCloseOnBack } from "./history.js";
import { useStable } from "./hooks/resource.js";
import { IconButton } from "./icon.js";
import { focusedElement } from "./layout.js";
import {
  NavigationContext,
  useNavigation,
  type MessageTarget,
  type Navigation,
  type SidePanel,
} from "./navigation.js";

interface PanelProps {
  panel: SidePanel;
  /** Whether another panel lies on it. */
  covered: boolean;
  onOpen: (panel: SidePanel) => void;
  onShow: (at: MessageTarget, hidesMessages: boolean) => void;
  onClose: () => void;
}

/** The frame of a side panel. It takes the focus, and gives it back. */
export function Panel({
  panel: { title, actions, content },
  covered,
  onOpen,
  onShow,
  onClose,
}: PanelProps): ReactNode {
  const strings = useStrings();
  const ref = useRef<HTMLElement>(null);
  const outer = useNavigation();
  const openPanel = useStable(onOpen);
  const closePanel = useStable(onClose);
  const showMessage = useStable((at: MessageTarget) =>
    onShow(at, getComputedStyle(ref.current!).position === "absolute"),
  );
  const navigation = useMemo<Navigation>(
    () => ({ ...outer, openPanel, closePanel, showMessage }),
    [outer, openPanel, closePanel, showMessage],
  );
  useCloseOnBack(onClose);
  useEffect(() => {
    const panel = ref.current!;
    const opener = focusedElement();
    (
      panel.querySelector<HTMLElement>("textarea, [type=search]") ?? panel
    ).focus();
    return () => {
      if (
        focusedElement() === document.body ||
        panel.contains(focusedElement())
      )
        opener?.focus({ preventScroll: true });
    };
  }, []);
  return (
    <NavigationContext.Provider value={navigation}>
      <section
        ref={ref}
        className="qr-panel"
        data-covered={covered || undefined}
        aria-label={title}
        tabIndex={-1}
      >
        <div className="qr-header">
          <h2 className="qr-row-body">{title}</h2>
          <Guard>{actions}</Guard>
          <IconButton icon="close" label={strings.close} onClick={onClose} />
        </div>
        <Guard>{content}</Guard>
      </section>
    </NavigationContext.Provider>
  );
}
