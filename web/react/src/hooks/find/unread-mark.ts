import { communityOf, type Chat } from "@quorate/client";
import { useEffect } from "react";
import { useSession } from "../provider.js";

/** The bit of `Chat.marks` that says "marked as unread". */
export const unreadMark = 2n;

export const isMarkedUnread = ({ marks }: Pick<Chat, "marks">): boolean =>
  (marks & unreadMark) !== 0n;

/** Reports whether a chat has anything to mark as read. */
export const hasUnread = (chat: Chat): boolean =>
  chat.unread > 0n ||
  chat.unreadThreads + chat.unreadTopics > 0 ||
  isMarkedUnread(chat);

/** Removes a chat's unread mark when the user opens it. A mark that is set while it is open stays. */
export function useClearUnreadMark(open: string): void {
  const conversation = communityOf(open) ?? open;
  const { client, chats, outbox, report } = useSession();
  useEffect(() => {
    if (!conversation) return;
    const opened = new AbortController();
    const { signal } = opened;
    const conversations = [conversation];
    const clear = async () => {
      const chat =
        ((chats.current || !!client.connectionError) &&
          chats.get(conversation)) ||
        (await client.call("listChats", { conversations }, { signal }).then(
          (page) => page.chats[0],
          () => undefined, // the header reports a chat that cannot be read
        ));
      if (chat && isMarkedUnread(chat))
        await outbox.call("setChats", { conversations, unmark: unreadMark });
    };
    clear().catch(report);
    return () => opened.abort();
  }, [client, chats, outbox, report, conversation]);
}
