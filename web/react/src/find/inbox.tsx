import { communityOf, type Thread } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { useFollowedThreads, useMentions } from "../hooks/find/inbox.js";
import { useUnreadThreads } from "../hooks/find/threads.js";
import { useNavigation } from "../navigation.js";
import { PagedList } from "../paged-list.js";
import { MessageRow } from "./message-row.js";
import type { MentionListProps, ThreadListProps } from "./props.js";
import { UnreadMarks } from "./unread-marks.js";
import { UnsentList } from "./unsent-list.js";

/** The threads that the user follows, with their unread counts. */
export function ThreadList({
  conversation,
  onSelect,
}: ThreadListProps): ReactNode {
  return conversation ? (
    <UnreadInChat conversation={conversation} onSelect={onSelect} />
  ) : (
    <Followed onSelect={onSelect} />
  );
}

function Followed({ onSelect }: ThreadListProps): ReactNode {
  const strings = useStrings();
  const [unread, setUnread] = useState(false);
  const { openChat } = useNavigation();
  const threads = useFollowedThreads({ unread });
  return (
    <>
      <div className="qr-filters">
        {[false, true].map((only) => (
          <button
            key={String(only)}
            type="button"
            className="qr-filter"
            aria-pressed={only === unread}
            onClick={() => setUnread(only)}
          >
            {only ? strings.onlyUnread : strings.filterAll}
          </button>
        ))}
      </div>
      <UnsentList
        filter={({ conversation, thread }) =>
          !!(thread || (openChat && communityOf(conversation)))
        }
        onSelect={(id, at) => (at ? onSelect(id, at) : openChat?.(id))}
      />
      <PagedList
        key={String(unread)}
        {...threads}
        label={strings.threads}
        empty={unread ? strings.noUnreadThreads : strings.noThreads}
        keyOf={({ root }) => root!.conversation + root!.id}
      >
        {(thread) => <ThreadRow thread={thread} onSelect={onSelect} />}
      </PagedList>
    </>
  );
}

function UnreadInChat({
  conversation,
  onSelect,
}: Required<ThreadListProps>): ReactNode {
  const strings = useStrings();
  return (
    <PagedList
      items={useUnreadThreads(conversation)}
      label={strings.threads}
      empty={strings.noUnreadThreads}
      keyOf={({ root }) => root!.id}
    >
      {(thread) => (
        <ThreadRow
          conversation={conversation}
          thread={thread}
          onSelect={onSelect}
        />
      )}
    </PagedList>
  );
}

function ThreadRow({
  thread,
  conversation = thread.root!.conversation,
  onSelect,
}: ThreadListProps & { thread: Thread }): ReactNode {
  const strings = useStrings();
  const root = { ...thread.root!, conversation };
  const summary = root.threadSummary;
  return (
    <MessageRow
      message={root}
      text={thread.rootUnavailable ? strings.rootUnavailable : undefined}
      millis={summary?.lastMillis || undefined}
      onClick={() => onSelect(conversation, { id: root.id, thread: root.id })}
    >
      <span className="qr-line">
        <small className="qr-reply-count">
          {strings.replies(Number(summary?.replies ?? 0))}
        </small>
        <UnreadMarks
          unread={Number(thread.unread)}
          mentioned={thread.mentioned}
        />
      </span>
    </MessageRow>
  );
}

/** The unread messages that mention the user. */
export function MentionList({ onSelect }: MentionListProps): ReactNode {
  const strings = useStrings();
  return (
    <PagedList
      {...useMentions()}
      label={strings.mentionList}
      empty={strings.noMentions}
      keyOf={({ conversation, id }) => conversation + id}
    >
      {(message) => (
        <MessageRow
          message={message}
          onClick={() => onSelect(message.conversation, message)}
        />
      )}
    </PagedList>
  );
}
