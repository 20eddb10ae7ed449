import type { TimelineTarget } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "./config.js";
import { useMessage } from "./hooks/index.js";
import { MessageBoundary } from "./message/boundary.js";
import { SenderName } from "./message/sender.js";
import { MessageList } from "./message-list/list.js";

/** The props of `Thread`. */
export interface ThreadProps {
  conversation: string;
  /** The id of the thread's root message. */
  thread: string;
  /** A reply to scroll to. */
  at?: TimelineTarget;
}

/** A message, the replies to it, and a composer. */
export function Thread({ conversation, thread, at }: ThreadProps): ReactNode {
  const { strings, formats, MessageContent, Composer } = useConfig();
  const root = useMessage(conversation, thread);
  return (
    <div className="qr-column">
      {root && (
        <article className="qr-thread-root" tabIndex={0}>
          <div className="qr-line">
            <b dir="auto">
              <SenderName message={root} />
            </b>
            <small>{formats.recent(root.timestampMillis)}</small>
          </div>
          <MessageBoundary version={root} fallback={strings.unsupported}>
            <MessageContent conversation={conversation} message={root} />
          </MessageBoundary>
        </article>
      )}
      <MessageList conversation={conversation} thread={thread} at={at} />
      <Composer key={thread} conversation={conversation} thread={thread} />
    </div>
  );
}
