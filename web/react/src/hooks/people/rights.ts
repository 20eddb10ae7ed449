import { useCallback, useSyncExternalStore } from "react";
import { useSession } from "../provider.js";
import { subscribeToNothing } from "../resource.js";
import type { Rights } from "./rules.js";

export type { Action, Denial, Rights } from "./rules.js";

/**
 * Follows what the user may do in a conversation, and why not. All callers share one load. The result is a
 * new object after each change, also when a mute or slow mode ends. It does not change when the time to
 * recall a message ends.
 *
 * Until it has loaded, the user may write and react. It cannot know app settings such as `pair.writers`, or
 * an old mute in a live room, so those show only as refusals.
 */
export function useRights(conversation: string): Rights {
  const { rights } = useSession();
  const subscribe = useCallback(
    (listener: () => void) => rights.subscribe(conversation, listener),
    [rights, conversation],
  );
  return useSyncExternalStore(
    conversation ? subscribe : subscribeToNothing,
    () => rights.get(conversation),
  );
}
