// What actions do to messages and chats. Views and stores hold only the cluster's data, and apply these functions
// when they publish, so an action is undone by forgetting it. Each returns its input if that has the effect already.
import { applyEntry, react } from "./apply.js";
import {
  Notify,
  type Chat,
  type LogEntry,
  type Message,
  type Request,
  type Totals,
} from "./gen/quorate_pb.js";
import { encodeRecord } from "./record-text.js";

/** A request that the cluster's data may not reflect yet. */
export type Effect = Request["op"];

/** Returns the conversations that a request names. */
export function conversationsOf({ value }: Effect): string[] {
  const { conversation, conversations } = value as {
    conversation: string;
    conversations?: string[];
  };
  return conversations ?? [conversation];
}

/** Sets the fields that are not undefined. */
function patch<T>(old: T, fields: Partial<T>): T {
  const changes = Object.entries(fields).filter(
    ([name, value]) =>
      value !== undefined &&
      encodeRecord(value) !== encodeRecord(old[name as keyof T]),
  );
  return changes.length > 0 ? { ...old, ...Object.fromEntries(changes) } : old;
}

export function overlayMessages(
  messages: readonly Message[],
  op: Effect,
): readonly Message[] {
  if (op.case === "hideMessages")
    return messages.filter(({ id }) => !op.value.ids.includes(id));
  const { id } = op.value as { id?: string };
  const old = id && messages.find((one) => one.id === id);
  if (!old || old.recalled) return messages;
  let now = old;
  if (op.case === "recallMessage") {
    const value = {
      ...old,
      recalled: true,
      body: new Uint8Array(),
      elements: [],
      reactions: [],
      reply: undefined,
      poll: undefined,
    };
    return applyEntry(
      messages,
      { what: { case: "recalled", value } } as unknown as LogEntry,
      "",
    );
  } else if (op.case === "editMessage") {
    const { body, contentType, elements, mentions, mentionAll, custom } =
      op.value;
    // The cluster derives the body of a message with elements.
    now = patch(old, {
      elements,
      mentions,
      mentionAll,
      custom,
      ...(elements.length === 0 && { body, contentType }),
    });
  } else if (op.case === "react") {
    const { emoji, remove: removed } = op.value;
    const { count = 0, own = false } =
      old.reactions.find((one) => one.emoji === emoji) ?? {};
    if (own === removed)
      now = {
        ...old,
        reactions: react(
          old.reactions,
          { emoji, removed, count: count + (removed ? -1 : 1) },
          true,
        ),
      };
  }
  return messages.map((one) => (one === old ? now : one));
}

export function overlayChat(chat: Chat, op: Effect): Chat {
  if (!conversationsOf(op).includes(chat.conversation)) return chat;
  switch (op.case) {
    case "moveCursor": {
      const { readSeq } = op.value;
      if (readSeq <= chat.readSeq) return chat;
      const left = Math.max(Number((chat.last?.seq ?? 0n) - readSeq), 0);
      return patch(chat, {
        readSeq,
        unread: left < chat.unread ? BigInt(left) : chat.unread,
        mentions: chat.mentions.filter(({ seq }) => seq > readSeq),
      });
    }
    case "setChats": {
      const { pinned, draft, mark, unmark } = op.value;
      return patch(chat, {
        pinned,
        draft,
        marks: (chat.marks | mark) & ~unmark,
      });
    }
    case "setNotify":
      return patch(chat, {
        notify: op.value.notify,
        quietUntilMillis: op.value.untilMillis,
      });
    case "archiveChats":
      return patch(chat, { archived: !op.value.unarchive });
    default: {
      // Previews have no reactions.
      if (!chat.last || op.case === "react") return chat;
      const [last] = overlayMessages([chat.last], op);
      return last === chat.last ? chat : { ...chat, last };
    }
  }
}

/** Moves the totals by what a function changes in the chats. */
export function overlayTotals(
  totals: Totals | undefined,
  chats: Iterable<Chat>,
  change: (chat: Chat) => Chat,
): Totals | undefined {
  if (!totals) return totals;
  let { unread, loud } = totals;
  const count = (chat: Chat, sign: bigint) => {
    if (chat.archived) return;
    unread += sign * chat.unread;
    if (chat.notify <= Notify.ALL) loud += sign * chat.unread;
  };
  for (const chat of chats) {
    const now = change(chat);
    if (now === chat) continue;
    count(chat, -1n);
    count(now, 1n);
  }
  return patch(totals, {
    unread: unread > 0n ? unread : 0n,
    loud: loud > 0n ? loud : 0n,
  });
}
