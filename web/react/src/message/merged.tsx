import type { Merged } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Icon } from "../icon.js";
import { screen } from "../on-demand.js";

const MergedDialog = /* @__PURE__ */ screen("MergedDialog");

/** Several messages that were forwarded as one. They are loaded when the user opens them. */
export function MergedView({
  conversation,
  merged: { fileId, count },
}: {
  conversation: string;
  merged: Merged;
}): ReactNode {
  const strings = useStrings();
  const [open, setOpen] = useState(false);
  return (
    <>
      <button
        type="button"
        className="qr-card"
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        <Icon name="chat" />
        <span className="qr-row-body">
          <b>{strings.merged}</b>
          <small>{strings.messageCount(count)}</small>
        </span>
      </button>
      {open && (
        <MergedDialog
          conversation={conversation}
          fileId={fileId}
          onClose={() => setOpen(false)}
        />
      )}
    </>
  );
}
