import { EndReason, QuorateError, type Store } from "@quorate/client";
import { useSession, useStable } from "@quorate/react/internal";
import { useEffect } from "react";
import type { PushAdapter } from "../adapters.js";
import { useAdapters } from "../config.js";

/** Deletes what the phone has of its user: stored chats, drafts and unsent messages, the badge, and the notifications of chats. */
async function forget(store: Store, push?: PushAdapter): Promise<void> {
  await Promise.all([
    store.clear(),
    push?.setBadge(0),
    push?.dismiss?.((payload) => "conversation" in payload),
  ]);
}

/**
 * Returns a function that signs this device out, which stops its push notifications, and then deletes the user's data
 * from the phone. Without a connection it rejects, and deletes nothing. Unmount the `ChatProvider` afterwards.
 */
export function useSignOut(): () => Promise<void> {
  const { client, store } = useSession();
  const { push } = useAdapters();
  return useStable(async () => {
    // A client that has ended cannot tell the cluster, and its user must still be able to leave.
    if (!client.error) await client.signOut();
    // The response may come before the session ends, and until then the views write to the store.
    await client.close();
    await forget(store, push);
  });
}

/** Deletes the user's data when they sign this device out from elsewhere, as after losing it. */
export function useForgetOnSignOut(
  push: PushAdapter | undefined,
  onError?: (error: Error) => void,
): void {
  const { client, store } = useSession();
  const ended = useStable(() => {
    const { error } = client;
    // The session reports no errors after its client has ended.
    if (error instanceof QuorateError && error.ended === EndReason.SIGNED_OUT)
      forget(store, push).catch(onError ?? console.warn);
  });
  useEffect(() => {
    ended();
    return client.on("ended", ended);
  }, [client, ended]);
}
