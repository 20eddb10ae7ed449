import { useEffect, useSyncExternalStore } from "react";
import { useConnection } from "../connection.js";
import { useSession } from "../provider.js";
import type { CallActions, CallsState } from "./call-manager.js";
import type { CallMedia } from "./media.js";

/** Follows the calls that ring for the user, and the one that this page takes part in. All callers share them. */
export function useCalls(): CallsState & CallActions {
  const { calls } = useSession();
  useEffect(() => calls.retain(), [calls]);
  return {
    ...useSyncExternalStore(calls.subscribe, calls.get),
    ...calls.actions,
  };
}

/** Returns the function that starts a call, or undefined while the user is offline or in a call. It renders less often than `useCalls`. */
export function useStartCall(): CallActions["start"] | undefined {
  const { calls } = useSession();
  const { status } = useConnection();
  const busy = useSyncExternalStore(calls.subscribe, () => {
    const { current } = calls.get();
    return !!current && !current.end;
  });
  return status === "connected" && !busy ? calls.actions.start : undefined;
}

/** Has `media` carry the calls that begin while the component is mounted. `ChatRoot` does this with its `callMedia`. */
export function useCallMedia(media: CallMedia | undefined): void {
  const { calls } = useSession();
  useEffect(() => {
    if (!media) return;
    calls.media = media;
    return () => {
      if (calls.media === media) calls.media = undefined;
    };
  }, [calls, media]);
}
