import type { TimelineTarget } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "./config.js";
import { Guard } from "./guard.js";
import { useFeatures } from "./hooks/features.js";
import { useFollowThread, useThread } from "./hooks/find/threads.js";
import { useMessage } from "./hooks/index.js";
import { useRights } from "./hooks/people/rights.js";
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
  const state = useThread(conversation, thread);
  const follow = useFollowThread();
  const member = !!useRights(conversation).member;
  const { threads } = useFeatures(conversation);
  return (
    <div className="qr-column">
      {(root ?? state?.rootUnavailable) && (
        <article className="qr-thread-root" tabIndex={0}>
          <div className="qr-line">
            {root ? (
              <b dir="auto">
                <SenderName message={root} />
              </b>
            ) : (
              <span className="qr-preview">{strings.rootUnavailable}</span>
            )}
            {root && <small>{formats.recent(root.timestampMillis)}</small>}
            {threads && state && member && (
              <button
                type="button"
                className="qr-button qr-follow"
                onClick={() =>
                  void follow(conversation, thread, !state.following)
                }
              >
                {state.following
                  ? strings.unfollowThread
                  : strings.followThread}
              </button>
            )}
          </div>
          {root && (
            <MessageBoundary version={root} fallback={strings.unsupported}>
              <MessageContent conversation={conversation} message={root} />
            </MessageBoundary>
          )}
        </article>
      )}
      <Guard>
        <MessageList conversation={conversation} thread={thread} at={at} />
      </Guard>
      <Guard>
        {threads && (
          <Composer key={thread} conversation={conversation} thread={thread} />
        )}
      </Guard>
    </div>
  );
}
