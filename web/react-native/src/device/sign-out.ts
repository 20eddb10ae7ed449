import {
  EndReason,
  QuorateError,
  type Client,
  type Store,
} from "@quorate/client";
import { useSession, useStable } from "@quorate/react/internal";
import { useEffect } from "react";
import { PermissionError, type Adapters } from "../adapters.js";
import { useAdapters } from "../config.js";
import { pushTokenKey } from "./push.js";

const signOutMillis = 10_000;

/** Deletes what the phone has of its user: stored chats, drafts and unsent messages, the badge, and the notifications of chats. */
async function forget(
  store: Store,
  { push, storage }: Adapters,
): Promise<void> {
  await Promise.all([
    store.clear(),
    storage?.removeItem(pushTokenKey),
    push?.setBadge(0),
    push?.dismiss?.((payload) => "conversation" in payload),
  ]);
}

/** Returns the push token that may be registered for this phone. */
async function pushToken({
  push,
  storage,
}: Adapters): Promise<string | undefined> {
  try {
    return (
      (await storage?.getItem(pushTokenKey)) ??
      (await push?.token(false))?.token
    );
  } catch (error) {
    if (error instanceof PermissionError) return undefined;
    throw error;
  }
}

/** Ends the device's login. A client without a session cannot, so the push token unregisters itself. */
async function leave(client: Client, adapters: Adapters): Promise<void> {
  // A client keeps dialling while the app's server gives it no token.
  const deadline = new AbortController();
  const timer = setTimeout(() => deadline.abort(), signOutMillis);
  try {
    await client.signOut({}, { signal: deadline.signal });
  } catch (error) {
    const sessionless = client.error ?? client.connectionError;
    const token = sessionless && (await pushToken(adapters));
    if (token) await client.unregisterPush(token);
    else if (!client.error) throw error;
  } finally {
    clearTimeout(timer);
  }
}

/**
 * Returns a function that signs this device out, which stops its push notifications, and then deletes the user's data
 * from the phone. It also works after the user's token has expired. If it cannot stop the notifications, as without a
 * connection, it rejects and deletes nothing. Unmount the `ChatProvider` afterwards.
 */
export function useSignOut(): () => Promise<void> {
  const { client, store } = useSession();
  const adapters = useAdapters();
  return useStable(async () => {
    await leave(client, adapters);
    // The response may come before the session ends, and until then the views write to the store.
    await client.close();
    await forget(store, adapters);
  });
}

/** Deletes the user's data when they sign this device out from elsewhere, as after losing it. */
export function useForgetOnSignOut(
  adapters: Adapters,
  onError?: (error: Error) => void,
): void {
  const { client, store } = useSession();
  const ended = useStable(() => {
    const { error } = client;
    // The session reports no errors after its client has ended.
    if (error instanceof QuorateError && error.ended === EndReason.SIGNED_OUT)
      forget(store, adapters).catch(onError ?? console.warn);
  });
  useEffect(() => {
    ended();
    return client.on("ended", ended);
  }, [client, ended]);
}
