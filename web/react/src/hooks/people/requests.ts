import { Relation, type JoinRequest, type Person } from "@quorate/client";
import { useCallback, useEffect } from "react";
import { usePages, type Pages } from "../pages.js";
import { useClient, useSession } from "../provider.js";
import { useStable } from "../resource.js";
import type { UserLogListener } from "./user-log.js";

/** Calls back with each new entry of the user's own log, and without one if some may have been missed. */
export function useUserLog(onEntry: UserLogListener): void {
  const { userLog } = useSession();
  const handle = useStable(onEntry);
  useEffect(() => userLog.subscribe(handle), [userLog, handle]);
}

/** Reloads a list after entries of these kinds in the user's log. */
export function useReloadOn<T>(pages: Pages<T>, ...kinds: string[]): Pages<T> {
  useUserLog((what) => {
    if (!what || kinds.includes(what.case ?? "")) pages.reload();
  });
  return pages;
}

/** Follows the user's friends, the users they have blocked, or their sent and received friend requests, in the order of the ids. */
export function useContacts(relation = Relation.FRIENDS): Pages<Person> {
  const client = useClient();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { people, next } = await client.call(
          "listContacts",
          { relation, after },
          { signal },
        );
        return { items: people, next };
      },
      [client, relation],
    ),
  );
  return useReloadOn(pages, "contactChanged", "ownChanged");
}

/** Follows the requests to join that wait for the user's decision: in one conversation, or else in all. */
export function useJoinRequests(conversation = ""): Pages<JoinRequest> {
  const client = useClient();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { requests, next } = await client.call(
          "listJoinRequests",
          { conversation, after },
          { signal },
        );
        return { items: requests, next };
      },
      [client, conversation],
    ),
  );
  return useReloadOn(pages, "joinRequested", "left");
}

/** Counts the friend requests and the requests to join that wait for the user's decision, up to 100 of each. */
export function useRequestCount(): number {
  const friends = useContacts(Relation.REQUESTS).items;
  return (
    friends.filter(({ contact }) => contact?.received).length +
    useJoinRequests().items.length
  );
}
