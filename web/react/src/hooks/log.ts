import { codeOf, type LogEntry } from "@quorate/client";
import { useEffect, useSyncExternalStore } from "react";
import { useSession } from "./provider.js";
import { useStable } from "./resource.js";

/** Calls back with each new entry of a conversation's log. Transient messages also need this subscription. */
export function useLogEntries(
  conversation: string,
  onEntry: (entry: LogEntry) => void,
): void {
  const { client, chats, report } = useSession();
  const handle = useStable(onEntry);
  // A user who is added again needs a new subscription.
  const listed = useSyncExternalStore(
    chats.subscribe,
    () => !!chats.get(conversation),
  );
  useEffect(() => {
    const mounted = new AbortController();
    const { signal } = mounted;
    const follow = async () => {
      const log = await client.subscribe(
        { conversation, shared: true },
        { signal },
      );
      try {
        while (!signal.aborted) handle(await log.next({ signal }));
      } finally {
        log.close();
      }
    };
    const start = () =>
      void follow().catch((error) => {
        if (signal.aborted) return;
        const code = codeOf(error) ?? "";
        if (code === "start_over") start();
        // `useMessages` and `useMembers` return a loss of access as their error.
        else if (
          !["not_member", "not_found", "gone", "forbidden"].includes(code)
        )
          report(error);
      });
    start();
    return () => mounted.abort();
  }, [client, report, conversation, handle, listed]);
}
