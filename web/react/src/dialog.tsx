import { useLayoutEffect, useRef, useState, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { Guard } from "./guard.js";
import { useCloseOnBack } from "./history.js";
import { Icon, IconButton, type IconName } from "./icon.js";
import { moveFocus } from "./keyboard.js";
import { showModal } from "./layout.js";

/** A position in the viewport. */
export interface Point {
  x: number;
  y: number;
}

interface DialogProps {
  label: string;
  /** Makes it a popup next to this element, without a heading. */
  anchor?: HTMLElement;
  /** Puts the popup's corner at this point of the viewport instead. */
  at?: Point;
  className?: string;
  onClose: () => void;
  children: ReactNode;
}

/** A modal dialog, open while it is mounted. The browser traps the focus and gives it back. */
export function Dialog({
  label,
  anchor,
  at,
  className = "",
  onClose,
  children,
}: DialogProps): ReactNode {
  const strings = useStrings();
  const ref = useRef<HTMLDialogElement>(null);
  const pressedBackdrop = useRef(false);
  const [edited] = useState(() => new Set<HTMLInputElement>());
  /** A stray click beside the dialog must not discard what the user has typed. */
  const hasInput = () =>
    [...edited].some((field) => field.isConnected && field.value !== "");
  useCloseOnBack(onClose);
  useLayoutEffect(() => {
    const dialog = ref.current!;
    const close = showModal(dialog);
    dialog
      .querySelector<HTMLElement>(".qr-field input, .qr-search input")
      ?.focus();
    const move = () => anchor && place(dialog, anchor, at);
    move();
    addEventListener("resize", move);
    return () => {
      removeEventListener("resize", move);
      close();
    };
  }, [anchor, at]);
  return (
    <dialog
      ref={ref}
      className={`${anchor ? "qr-popup" : "qr-dialog"} ${className}`}
      aria-label={label}
      onCancel={(event) => {
        event.stopPropagation();
        // A file input sends this event too, when its chooser is dismissed.
        if (event.target === ref.current) onClose();
      }}
      onKeyDown={(event) => {
        event.stopPropagation();
        if (anchor) moveFocus(event, "button");
      }}
      onContextMenu={(event) => {
        if (!at) return;
        event.preventDefault();
        if (event.target === ref.current) onClose();
      }}
      onInput={({ target }) => {
        const field = target as HTMLInputElement;
        if (/^text/.test(field.type)) edited.add(field);
      }}
      onPointerDown={({ target }) =>
        (pressedBackdrop.current = target === ref.current && !hasInput())
      }
      onClick={({ target }) =>
        (anchor || (pressedBackdrop.current && target === ref.current)) &&
        onClose()
      }
    >
      <div>
        {!anchor && (
          <div className="qr-dialog-header">
            <h2 dir="auto">{label}</h2>
            <IconButton icon="close" label={strings.close} onClick={onClose} />
          </div>
        )}
        <Guard>{children}</Guard>
      </div>
    </dialog>
  );
}

function place(popup: HTMLElement, anchor: HTMLElement, at?: Point): void {
  const gap = 6;
  const { left, width, top, bottom } = at
    ? { left: at.x, width: popup.offsetWidth, top: at.y, bottom: at.y }
    : anchor.getBoundingClientRect();
  const { offsetWidth, offsetHeight } = popup;
  const fitsBelow = bottom + offsetHeight + 2 * gap < innerHeight;
  const within = (x: number, from: number, to: number) =>
    Math.max(from + gap, Math.min(x, to - offsetWidth - gap));
  const centered = left + (width - offsetWidth) / 2;
  // A composer's popups stay off the sidebar.
  const composer = anchor.closest(".qr-composer")?.getBoundingClientRect();
  const wanted = composer
    ? within(centered, composer.left, composer.right)
    : centered;
  popup.style.left = `${within(wanted, 0, innerWidth)}px`;
  popup.style.top = `${fitsBelow ? bottom + gap : Math.max(gap, top - offsetHeight - gap)}px`;
}

/** A button that opens a popup of buttons. Any click closes it. */
export function Menu({
  icon,
  label,
  className,
  tabIndex,
  children,
}: {
  icon: IconName;
  label: string;
  className?: string;
  tabIndex?: number;
  children: ReactNode;
}): ReactNode {
  const [anchor, setAnchor] = useState<HTMLElement>();
  return (
    <>
      <IconButton
        icon={icon}
        label={label}
        tabIndex={tabIndex}
        aria-haspopup="dialog"
        aria-expanded={!!anchor}
        onClick={({ currentTarget }) => setAnchor(currentTarget)}
      />
      {anchor && (
        <Dialog
          label={label}
          anchor={anchor}
          className={className}
          onClose={() => setAnchor(undefined)}
        >
          {children}
        </Dialog>
      )}
    </>
  );
}

/** An entry of a `Menu`. */
export function MenuItem({
  icon,
  label,
  danger,
  onClick,
}: {
  icon: IconName;
  label: string;
  danger?: boolean;
  onClick: () => void;
}): ReactNode {
  return (
    <button
      type="button"
      className={danger ? "qr-menu-item qr-danger" : "qr-menu-item"}
      onClick={onClick}
    >
      <Icon name={icon} />
      <span>{label}</span>
    </button>
  );
}

/** Asks before an action that cannot be undone. */
export function Confirm({
  action,
  question,
  onConfirm,
  onClose,
}: {
  action: string;
  question: string;
  onConfirm: () => void;
  onClose: () => void;
}): ReactNode {
  const strings = useStrings();
  return (
    <Dialog label={action} onClose={onClose}>
      <p>{question}</p>
      <div className="qr-buttons">
        <button type="button" className="qr-button" onClick={onClose}>
          {strings.cancel}
        </button>
        <button
          type="button"
          className="qr-button qr-danger"
          onClick={() => {
            onConfirm();
            onClose();
          }}
        >
          {action}
        </button>
      </div>
    </Dialog>
  );
}
