import type { Conversation } from "./conversation.js";
import type { LogEntry } from "./gen/quorate_pb.js";

/** Selects a part of a conversation's messages. Without either field it selects all. */
export interface ThreadFilter {
  /** Only the replies in the thread of the message with this id. */
  thread?: string;
  /** Instead: leave out the replies of all threads. */
  withoutReplies?: boolean;
}

/** Returns the community of a topic, or undefined if the id is not a topic's. */
export function communityOf(id: string): string | undefined {
  return /^(.+)~t~[0-9a-f]{16}$/s.exec(id)?.[1];
}

/** Reports whether an entry is a new message that the filter leaves out. */
export function isFilteredOut(
  { what }: LogEntry,
  { thread = "", withoutReplies = false }: ThreadFilter,
): boolean {
  return (
    what.case === "message" &&
    (thread !== "" || withoutReplies) &&
    what.value.thread !== thread
  );
}

/** Returns the history as a filter sees it. It reads on past pages that have nothing but the message at `fromSeq`. */
export function filteredHistory(
  conversation: Conversation,
  filter: ThreadFilter,
): Pick<Conversation, "history"> {
  return {
    async history(query = {}, options) {
      const page = await conversation.history({ ...query, ...filter }, options);
      while (
        page.more &&
        page.nextSeq > 0n &&
        page.messages.every(({ seq }) => seq === query.fromSeq)
      ) {
        const rest = await conversation.history(
          { ...query, ...filter, fromSeq: page.nextSeq },
          options,
        );
        page.messages.push(...rest.messages);
        page.more = rest.more;
        page.nextSeq = rest.nextSeq;
      }
      return page;
    },
  };
}
