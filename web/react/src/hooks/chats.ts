import type { Chat, Info, Totals } from "@quorate/client";
import { useCallback, useSyncExternalStore } from "react";
import { useClient, useSession } from "./provider.js";
import { useRequest } from "./resource.js";

/** The user's chat list. */
export interface Chats {
  /** Pinned chats first, then by latest activity. */
  chats: readonly Chat[];
  /** The unread counts of all chats, loaded or not. */
  totals?: Totals;
  /** False before the first load, and while disconnected. */
  current: boolean;
  /** Whether `loadMore` has anything to load. */
  more: boolean;
  loadMore: () => void;
}

/** Follows the chat list. */
export function useChats(): Chats {
  const { chats: list, report } = useSession();
  useSyncExternalStore(list.subscribe, () => list.version);
  const loadMore = useCallback(
    () => void list.loadMore().catch(report),
    [list, report],
  );
  const { chats, totals, current, more } = list;
  return { chats, totals, current, more, loadMore };
}

/** Follows one chat, even if it is not in the loaded list. It is undefined while loading, and null if the user has no such chat. */
export function useChat(conversation: string): Chat | null | undefined {
  const { client, chats } = useSession();
  const listed = useSyncExternalStore(chats.subscribe, () =>
    chats.get(conversation),
  );
  const missing = !listed;
  const { value, error } = useRequest(
    useCallback(
      (signal: AbortSignal) =>
        missing
          ? client.call(
              "listChats",
              { conversations: [conversation], withDeleted: true },
              { signal },
            )
          : undefined,
      [client, conversation, missing],
    ),
  );
  return listed ?? value?.chats[0] ?? (value || error ? null : undefined);
}

/** Reads a conversation's name, properties and policy once. */
export function useConversationInfo(conversation: string): {
  info?: Info;
  error?: Error;
} {
  const client = useClient();
  const { value, error } = useRequest(
    useCallback(
      (signal: AbortSignal) =>
        client.conversation(conversation).info({ signal }),
      [client, conversation],
    ),
  );
  return { info: value, error };
}
