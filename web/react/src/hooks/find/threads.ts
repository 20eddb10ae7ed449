import { communityOf, type Thread } from "@quorate/client";
import { useCallback } from "react";
import { followLog } from "../follow-log.js";
import { useSession } from "../provider.js";
import { readPages } from "./read-pages.js";
import { sharedQuery, type QueryScope } from "./shared-query.js";

const maxPages = 10;
const noThreads: readonly Thread[] = [];

/** Reloads when a thread of a conversation may have changed for the user. `thread` narrows that to one. */
function watchThreads(
  { session, reload, signal }: QueryScope,
  conversation: string,
  onStart: () => void,
  thread?: string,
): void {
  followLog(session.client, conversation, signal, onStart, ({ what }) => {
    if (
      what.case === "threadChanged" || what.case === "threadCursor"
        ? !thread || what.value.id === thread
        : what.case === "hidden" || what.case === "cleared"
    )
      reload();
  }).catch(session.report);
}

const useUnread = /* @__PURE__ */ sharedQuery((scope, conversation) => {
  const { session, reload, signal, keep } = scope;
  const { client, chats } = session;
  const count = () => {
    const chat = chats.get(communityOf(conversation) ?? conversation);
    return chat && chat.unreadThreads + 1000 * chat.mentionedThreads;
  };
  let counted = count();
  keep(
    chats.subscribe(() => {
      if (counted === count()) return;
      counted = count();
      reload();
    }),
  );
  watchThreads(scope, conversation, () => counted === 0 || reload());
  let started = false;
  return async () => {
    // Most chats have none, and opening them costs no request.
    const skip = !started && counted === 0;
    started = true;
    if (skip) return noThreads;
    const { items } = await readPages(maxPages, async (after) => {
      const { threads, next } = await client.call(
        "listThreads",
        { conversation, followed: true, unread: true, after, limit: 100 },
        { signal },
      );
      return [threads, next];
    });
    return items;
  };
});

/** Follows a conversation's threads that have unread replies, the newest first. All callers share one load. */
export function useUnreadThreads(conversation: string): readonly Thread[] {
  return useUnread(conversation).value ?? noThreads;
}

/** Returns how many replies of a thread are unread, and whether one mentions the user. It needs no request of its own. */
export function useThreadUnread(
  conversation: string,
  thread: string,
): { unread: number; mentioned: boolean } {
  const found = useUnreadThreads(conversation).find(
    ({ root }) => root?.id === thread,
  );
  return { unread: Number(found?.unread ?? 0), mentioned: !!found?.mentioned };
}

const useOne = /* @__PURE__ */ sharedQuery((scope, id) => {
  const [conversation, thread] = JSON.parse(id) as [string, string];
  const { session, reload, signal } = scope;
  watchThreads(scope, conversation, reload, thread);
  return async () => {
    const { threads } = await session.client.call(
      "listThreads",
      { conversation, thread },
      { signal },
    );
    return threads[0];
  };
});

/** Follows one thread as the user sees it. It is undefined while loading, and if the user cannot read it. */
export function useThread(
  conversation: string,
  thread: string,
): Thread | undefined {
  return useOne(JSON.stringify([conversation, thread])).value;
}

/** Returns a function that follows or unfollows a thread. Failures go to the provider's `onError`. */
export function useFollowThread(): (
  conversation: string,
  thread: string,
  follow: boolean,
) => Promise<void> {
  const { client, report, threadFollowed } = useSession();
  return useCallback(
    (conversation, thread, follow) =>
      client
        .call("followThread", { conversation, thread, unfollow: !follow })
        .then(() => threadFollowed.set(thread), report),
    [client, report, threadFollowed],
  );
}
