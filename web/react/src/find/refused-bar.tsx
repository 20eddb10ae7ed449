import { useState, useSyncExternalStore, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { useSession } from "../hooks/provider.js";
import { Icon } from "../icon.js";
import { screen } from "../on-demand.js";

const RefusedDialog = /* @__PURE__ */ screen("RefusedDialog");

/** Leads to the refused messages. Their chats may be far down the list, or no longer in it. */
export function RefusedBar({
  onSelect,
}: {
  onSelect: (conversation: string) => void;
}): ReactNode {
  const strings = useStrings();
  const { unsentWork } = useSession();
  const any = useSyncExternalStore(
    unsentWork.subscribe,
    () => unsentWork.get()[0]?.state === "refused",
  );
  const [open, setOpen] = useState(false);
  if (open && !any) setOpen(false);
  return (
    any && (
      <>
        <button
          type="button"
          className="qr-refused-bar qr-danger"
          aria-haspopup="dialog"
          onClick={() => setOpen(true)}
        >
          <Icon name="warning" />
          <span>{strings.refusedMessages}</span>
        </button>
        {open && (
          <RefusedDialog onSelect={onSelect} onClose={() => setOpen(false)} />
        )}
      </>
    )
  );
}
