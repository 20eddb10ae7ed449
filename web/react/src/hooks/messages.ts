import {
  Timeline,
  type Message,
  type Receipt,
  type TimelineSnapshot,
  type TimelineTarget,
  type Unsent,
} from "@quorate/client";
import { useCallback, useMemo, useSyncExternalStore } from "react";
import { useSession } from "./provider.js";
import { subscribeToNothing, useResource, useStable } from "./resource.js";
import { useUnsent } from "./unsent.js";

/** Selects the messages of `useMessages`. */
export interface MessagesOptions {
  /** The replies to the message with this id. Default: all messages outside threads. */
  thread?: string;
  /** Where to open. Default: at the end. Use `jumpTo` to move later. */
  at?: TimelineTarget;
  /** At most 999. Default: 50. */
  pageSize?: number;
}

/** A conversation's messages, oldest first. Failures of its functions go to the provider's `onError`. */
export interface Messages extends TimelineSnapshot {
  /** The user's messages that are not in `messages` yet. Render them last. */
  unsent: readonly Unsent[];
  /** True while there is neither anything to show nor an error. */
  loading: boolean;
  loadOlder: () => Promise<void>;
  loadNewer: () => Promise<void>;
  /** Loads the messages around one, and returns it. */
  jumpTo: (target: TimelineTarget) => Promise<Message | void>;
  jumpToLatest: () => Promise<void>;
  /** Returns how many have read one of the user's own messages. */
  receipt: (id: string) => Receipt | undefined;
}

/** After this many new messages, the oldest loaded ones are dropped. */
const maxGrowth = 10_000;

const empty: TimelineSnapshot = {
  messages: [],
  more: false,
  moreNewer: false,
  loaded: false,
};

function useSnapshot(timeline?: Timeline): TimelineSnapshot {
  return useSyncExternalStore(
    timeline?.subscribe ?? subscribeToNothing,
    () => timeline?.getSnapshot() ?? empty,
  );
}

/** Follows the messages of a conversation or a thread. */
export function useMessages(
  conversation: string,
  { thread, at, pageSize }: MessagesOptions = {},
): Messages {
  const { client, store, openLists, report } = useSession();
  const start = useStable(() => at);
  const opened = useResource(
    useCallback(() => {
      const timeline = new Timeline(client.conversation(conversation), {
        store,
        thread,
        withoutReplies: !thread,
        at: start(),
        pageSize,
        maxGrowth,
      });
      let closed = false;
      const fail = (error: unknown) => {
        if (!closed && error !== timeline.error) report(error);
      };
      timeline.on("error", fail);
      const place = `${thread ?? ""} ${conversation}`;
      openLists.set(place, timeline);
      return {
        timeline,
        fail,
        close() {
          closed = true;
          if (openLists.get(place) === timeline) openLists.delete(place);
          timeline.close();
        },
      };
    }, [
      client,
      store,
      openLists,
      report,
      conversation,
      thread,
      start,
      pageSize,
    ]),
  );
  const snapshot = useSnapshot(opened?.timeline);
  const unsent = useUnsent(conversation, thread ?? "");
  const functions = useMemo(
    () => ({
      loadOlder: async () => opened?.timeline.loadOlder().catch(opened.fail),
      loadNewer: async () => opened?.timeline.loadNewer().catch(opened.fail),
      jumpTo: async (target: TimelineTarget) =>
        opened?.timeline.jumpTo(target).catch(opened.fail),
      jumpToLatest: async () =>
        opened?.timeline.jumpToLatest().catch(opened.fail),
      receipt: (id: string) => opened?.timeline.receipt(id),
    }),
    [opened],
  );
  const loading =
    !snapshot.loaded && !snapshot.error && snapshot.messages.length === 0;
  return { ...snapshot, ...functions, unsent, loading };
}

/** Follows one message, such as the root of a thread. It is undefined while loading, and if the user cannot read it. */
export function useMessage(
  conversation: string,
  id: string,
): Message | undefined {
  const { client } = useSession();
  const timeline = useResource(
    useCallback(
      () =>
        new Timeline(client.conversation(conversation), {
          at: { id },
          pageSize: 1,
          maxGrowth,
        }),
      [client, conversation, id],
    ),
  );
  return useSnapshot(timeline).messages.find((message) => message.id === id);
}
