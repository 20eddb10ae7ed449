import type { Message } from "@quorate/client";
import { memo, useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { useUser, type Messages } from "../hooks/index.js";
import { PreviewText } from "../message/preview.js";
import { SenderName } from "../message/sender.js";

/** Of a burst of messages, only the newest are read out. */
const maxAnnounced = 3;

/** Reads new messages to screen readers. The list cannot be the live region, because scrolling also adds rows to it. */
export function Announcer({
  timeline: { messages, loaded, moreNewer },
}: {
  timeline: Messages;
}): ReactNode {
  const strings = useStrings();
  const user = useUser();
  const live = loaded && !moreNewer;
  const [after, setAfter] = useState<bigint>();
  if (live !== (after !== undefined))
    setAfter(live ? (messages.at(-1)?.seq ?? 0n) : undefined);
  const fresh = messages
    .slice(-maxAnnounced)
    .filter(
      ({ seq, from, streaming }) =>
        after !== undefined && seq > after && from !== user && !streaming,
    );
  return (
    <div className="qr-sr-only">
      <div
        className="qr-announcer"
        role="log"
        aria-live="polite"
        aria-label={strings.newMessages}
      >
        {fresh.map((message) => (
          <Announcement key={message.id} message={message} />
        ))}
      </div>
    </div>
  );
}

const Announcement = memo(function Announcement({
  message,
}: {
  message: Message;
}): ReactNode {
  return (
    <p>
      <SenderName message={message} />
      {message.from && ": "}
      <PreviewText message={message} />
    </p>
  );
});
