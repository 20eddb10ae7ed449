import { readMerged } from "@quorate/client";
import { useCallback, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { errorText } from "../error-text.js";
import { useClient } from "../hooks/index.js";
import { useRequest } from "../hooks/resource.js";
import { SenderName } from "./sender.js";

/** Loads and shows the messages that were forwarded as one. */
export function MergedDialog({
  conversation,
  fileId,
  onClose,
}: {
  conversation: string;
  fileId: string;
  onClose: () => void;
}): ReactNode {
  const { strings, formats, MessageContent } = useConfig();
  const client = useClient();
  const { value, error } = useRequest(
    useCallback(
      (signal: AbortSignal) =>
        readMerged(client.conversation(conversation), fileId, { signal }),
      [client, conversation, fileId],
    ),
  );
  return (
    <Dialog label={strings.merged} onClose={onClose}>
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
  );
}
