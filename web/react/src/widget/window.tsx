import {
  useLayoutEffect,
  useRef,
  useSyncExternalStore,
  type ReactNode,
  type RefObject,
} from "react";
import { IconButton } from "../icon.js";
import { onEscape } from "../keyboard.js";
import { focusedElement, hasLayout, showModal } from "../layout.js";

/** On such a screen the window covers the page. */
const smallScreen = "(width < 520px), (height < 480px)";

const isSmall = () => hasLayout() && matchMedia(smallScreen).matches;

function onResize(listener: () => void): () => void {
  addEventListener("resize", listener);
  return () => removeEventListener("resize", listener);
}

/** The widget's window. Beside it the page stays usable. On a small screen it is modal, and fills the screen. */
export function WidgetWindow({
  open,
  title,
  closeLabel,
  launcher,
  onClose,
  children,
}: {
  open: boolean;
  title: string;
  closeLabel: string;
  /** Gets the focus after closing, unless another element had it before. */
  launcher: RefObject<HTMLElement | null>;
  onClose: () => void;
  /** They stay mounted while the window is closed. */
  children: ReactNode;
}): ReactNode {
  const ref = useRef<HTMLDialogElement>(null);
  const modal = useSyncExternalStore(onResize, isSmall);
  const opener = useRef<HTMLElement>(undefined);
  useLayoutEffect(() => {
    const dialog = ref.current!;
    const focused = focusedElement();
    const onPage = focused !== document.body && !dialog.contains(focused);
    if (!open) {
      if (!onPage) opener.current?.focus({ preventScroll: true });
      opener.current = undefined;
      return;
    }
    opener.current ??= (onPage ? focused : launcher.current) ?? undefined;
    const close = modal ? showModal(dialog) : () => (dialog.open = false);
    dialog.open = true;
    dialog.focus({ preventScroll: true });
    return () => void close();
  }, [open, modal, launcher]);
  return (
    <dialog
      ref={ref}
      className="qr-widget-window"
      aria-label={title}
      data-full-screen={modal}
      tabIndex={-1}
      onKeyDownCapture={(event) => {
        // The browser would close a modal window also for the Escape that ends a reply.
        const own = (event.target as Element).closest("dialog") === ref.current;
        if (own && modal && event.key === "Escape") event.preventDefault();
      }}
      onKeyDown={onEscape(onClose)}
      onCancel={({ target }) => target === ref.current && onClose()}
    >
      <div className="qr-widget-header">
        <h2 dir="auto">{title}</h2>
        <IconButton icon="close" label={closeLabel} onClick={onClose} />
      </div>
      {children}
    </dialog>
  );
}
