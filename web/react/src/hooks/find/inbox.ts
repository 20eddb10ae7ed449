import type { Chat, Message, Thread } from "@quorate/client";
import { useCallback, useEffect } from "react";
import { usePages, type Pages } from "../pages.js";
import { useSession } from "../provider.js";
import { Throttle } from "../throttle.js";

const reloadMillis = 1000;

/** Reloads a list when a chat's `version` changes. A chat that is not in the list has the version "". */
function useReloadWithChats(
  reload: () => void,
  version: (chat: Chat, user: string) => string,
): void {
  const { client, chats, user } = useSession();
  useEffect(() => {
    const throttle = new Throttle(reload, reloadMillis);
    const known = new Map(
      chats.chats.map((chat) => [chat.conversation, version(chat, user)]),
    );
    const stop = client.on("chats", (event) => {
      let changed = event.reset || event.gone.length > 0;
      for (const chat of event.chats) {
        const next = version(chat, user);
        changed ||= known.get(chat.conversation) !== next;
        known.set(chat.conversation, next);
      }
      if (changed) throttle.request();
    });
    return () => {
      stop();
      throttle.cancel();
    };
  }, [client, chats, user, reload, version]);
}

const threadsVersion = (
  { unreadThreads, lastOffset, last }: Chat,
  user: string,
) =>
  unreadThreads > 0
    ? `${unreadThreads} ${lastOffset}`
    : last?.thread && last.from === user
      ? last.id
      : "";

/** Follows the threads that the user follows in all chats and topics, in the order of the chat list. Each root names its conversation. */
export function useFollowedThreads({ unread = false } = {}): Pages<Thread> {
  const { client, threadFollowed } = useSession();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { threads, next } = await client.call(
          "listFollowedThreads",
          { unread, after },
          { signal },
        );
        return { items: threads, next };
      },
      [client, unread],
    ),
  );
  const { reload } = pages;
  useReloadWithChats(reload, threadsVersion);
  useEffect(() => threadFollowed.subscribe(reload), [threadFollowed, reload]);
  return pages;
}

/** Counts a chat's unread mentions. A thread or a topic counts once. */
export function mentionCount(chat: Chat): number {
  // A stored chat of an earlier release has no counts of threads and topics.
  return (
    chat.mentions.length + (chat.mentionedThreads + chat.mentionedTopics || 0)
  );
}

const mentionsVersion = (chat: Chat) =>
  mentionCount(chat) > 0 ? `${mentionCount(chat)} ${chat.lastOffset}` : "";

/** Follows the unread messages that mention the user in all chats, threads and topics. Each names its conversation. */
export function useMentions(): Pages<Message> {
  const { client } = useSession();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { messages, next } = await client.call(
          "listMentions",
          { after },
          { signal },
        );
        return { items: messages, next };
      },
      [client],
    ),
  );
  useReloadWithChats(pages.reload, mentionsVersion);
  return pages;
}
