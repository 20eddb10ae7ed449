import type { LogEntry } from "@quorate/client";
import { useEffect, useSyncExternalStore } from "react";
import { followLog } from "./follow-log.js";
import { useSession } from "./provider.js";
import { useStable } from "./resource.js";

/**
 * Calls back with each new entry of a conversation's log. Transient messages also need this subscription.
 * `onStart` is called whenever entries may have been missed.
 */
export function useLogEntries(
  conversation: string,
  onEntry: (entry: LogEntry) => void,
  onStart?: () => void,
): void {
  const { client, chats, report } = useSession();
  const handle = useStable(onEntry);
  const start = useStable(() => onStart?.());
  // A user who is added again needs a new subscription.
  const listed = useSyncExternalStore(
    chats.subscribe,
    () => !!chats.get(conversation),
  );
  useEffect(() => {
    const mounted = new AbortController();
    // `useMessages` and `useMembers` return a loss of access as their error.
    followLog(client, conversation, mounted.signal, start, handle).catch(
      report,
    );
    return () => mounted.abort();
  }, [client, report, conversation, start, handle, listed]);
}
