import { Kind, Preset, type Chat, type Message } from "@quorate/client";
import { useEffect, useRef, useState, useSyncExternalStore } from "react";
import { useChatFields } from "../hooks/chats.js";
import { useConnection } from "../hooks/connection.js";
import { useDelivered } from "../hooks/delivered.js";
import { useRights } from "../hooks/people/rights.js";
import { useSession } from "../hooks/provider.js";
import { useStable } from "../hooks/resource.js";

/** After this long without a node, stored messages count as read too. A failover is shorter. */
const offlineMillis = 1500;
/** A longer list is assumed to have a message of the user, because each render would search it. */
const maxSearched = 1000;
const fieldsAfterStart = ["peer", "peerErased", "preset"] as const;

/** Where a list of messages opens, and in what kind of conversation. */
export interface ListStart {
  /** It is set at most once, when the cluster has said where the unread messages begin. */
  firstUnread?: { seq: bigint };
  /** False until that is known, unless the client is offline. */
  marksRead: boolean;
  direct: boolean;
  room: boolean;
  community: boolean;
}

/** Follows where a list of messages opens. */
export function useListStart(conversation: string, thread?: string): ListStart {
  const { chats } = useSession();
  const current = useSyncExternalStore(chats.subscribe, () => chats.current);
  const [start, setStart] = useState<{ unread?: { seq: bigint } }>();
  const chat = useChatFields<keyof Chat>(
    conversation,
    start && fieldsAfterStart,
  );
  const room = useRights(conversation).info?.kind === Kind.ROOM;
  const unreachable = !!useConnection().error;
  const [offline, setOffline] = useState(false);
  useEffect(() => {
    const timer = setTimeout(() => setOffline(unreachable), offlineMillis);
    return () => clearTimeout(timer);
  }, [unreachable]);
  if (!start && current && chat !== undefined)
    setStart(
      chat?.unread && !thread ? { unread: { seq: chat.readSeq + 1n } } : {},
    );
  return {
    firstUnread: start?.unread,
    marksRead: !!start || offline,
    direct: !!(chat?.peer || chat?.peerErased),
    room,
    community: chat?.preset === Preset.COMMUNITY,
  };
}

/** Like `useDelivered`, but it costs no request while none of the messages is the user's. */
export function useOwnDelivered(
  conversation: string,
  messages: readonly Message[],
  room: boolean,
): (message: Message) => boolean {
  const { user } = useSession();
  const wrote =
    !room &&
    (messages.length > maxSearched ||
      messages.some(({ from }) => from === user));
  return useDelivered(wrote ? conversation : "");
}

/** Calls back when the user sends a message to the conversation or thread. */
export function useOnSend(
  conversation: string,
  thread: string,
  callback: () => void,
): void {
  const { outbox } = useSession();
  const onSend = useStable(callback);
  const newest = useRef("");
  useEffect(() => {
    const since = Date.now();
    return outbox.subscribe(() => {
      const last = outbox.unsent.at(-1);
      if (!last || last.millis < since || last.clientId <= newest.current)
        return;
      newest.current = last.clientId;
      if (
        last.conversation === conversation &&
        (last.draft.thread ?? "") === thread
      )
        onSend();
    });
  }, [outbox, conversation, thread, onSend]);
}
