import { readMerged, type Merged } from "@quorate/client";
import { useCallback, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { errorText } from "../error-text.js";
import { useClient } from "../hooks/index.js";
import { useRequest } from "../hooks/resource.js";
import { Icon } from "../icon.js";
import { SenderName } from "./sender.js";

/** Several messages that were forwarded as one. They are loaded when the user opens them. */
export function MergedView({
  conversation,
  merged: { fileId, count },
}: {
  conversation: string;
  merged: Merged;
}): ReactNode {
  const { strings, formats, MessageContent } = useConfig();
  const client = useClient();
  const [open, setOpen] = useState(false);
  const { value, error } = useRequest(
    useCallback(
      (signal: AbortSignal) =>
        open
          ? readMerged(client.conversation(conversation), fileId, { signal })
          : undefined,
      [client, conversation, fileId, open],
    ),
  );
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
        <Dialog label={strings.merged} onClose={() => setOpen(false)}>
          {value?.map((message) => (
            <article key={message.seq} className="qr-copy">
              <div className="qr-line">
                <b dir="auto">
                  <SenderName message={message} />
                </b>
                <small>{formats.format("full", message.timestampMillis)}</small>
              </div>
              {message.forwarded && (
                <small className="qr-forwarded">{strings.forwarded}</small>
              )}
              <MessageContent conversation={conversation} message={message} />
            </article>
          )) ?? (
            <p className="qr-hint">
              {error ? errorText(error, strings) : strings.loading}
            </p>
          )}
        </Dialog>
      )}
    </>
  );
}
