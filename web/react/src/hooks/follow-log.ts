import { codeOf, type Client, type LogEntry } from "@quorate/client";

/** Reports whether an error says that the user has no access to a conversation. */
export function isNoAccess(error: unknown): boolean {
  return ["not_member", "not_found", "gone", "forbidden"].includes(
    codeOf(error) ?? "",
  );
}

/**
 * Follows a conversation's log, or the user's own for "", until the signal aborts or access ends.
 * `onStart` is called whenever entries may have been missed: what it reads is not older than the entries that follow.
 */
export async function followLog(
  client: Client,
  conversation: string,
  signal: AbortSignal,
  onStart: (position: bigint) => void,
  onEntry: (entry: LogEntry) => void,
): Promise<void> {
  while (!signal.aborted)
    try {
      const log = await client.subscribe(
        { conversation, shared: true },
        { signal },
      );
      try {
        onStart(log.position);
        for (;;) onEntry(await log.next({ signal }));
      } finally {
        log.close();
      }
    } catch (error) {
      if (signal.aborted || isNoAccess(error)) return;
      if (codeOf(error) !== "start_over") throw error;
    }
}
