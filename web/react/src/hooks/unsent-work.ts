import { useSyncExternalStore } from "react";
import { useSession } from "./provider.js";
import type { UnsentWork } from "./unsent-work-list.js";

/**
 * Follows the most urgent unsent work in a conversation, with its topics and threads: what was refused, or else
 * what waits, or else a draft of this device. `thread` narrows that to one thread, or for "" to the main list.
 */
export function useUnsentWork(
  conversation: string,
  thread?: string,
): UnsentWork | undefined {
  const { unsentWork } = useSession();
  return useSyncExternalStore(unsentWork.subscribe, () =>
    unsentWork.find(conversation, thread),
  );
}
