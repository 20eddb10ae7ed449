import { useSession, useStable } from "@quorate/react/internal";
import { useEffect, useRef, useState } from "react";
import {
  PermissionError,
  type Adapters,
  type PushAdapter,
  type PushToken,
} from "../adapters.js";
import { useAdapters } from "../config.js";
import type { Navigate } from "../route.js";
import { useIsForeground } from "./foreground.js";

/** Where the registered push token is stored. The adapter may not give it again, as after a denied permission. */
export const pushTokenKey = "quorate-push-token";

/**
 * Registers the push token at each start and when it changes, and reports whether the user has denied
 * notifications. After a denial or a failure it tries again when the app returns, perhaps from the settings.
 */
export function usePushToken({ push, storage }: Adapters): boolean {
  const { client, report } = useSession();
  const foreground = useIsForeground();
  const [denied, setDenied] = useState(false);
  const asked = useRef(false);
  const registered = useRef<{ client: unknown; token: string }>(undefined);
  const register = useStable(async (token: PushToken) => {
    await client.ready();
    const last = registered.current;
    if (last?.client === client && last.token === token.token) return;
    registered.current = { client, token: token.token };
    try {
      await storage?.setItem(pushTokenKey, token.token);
      await client.call("setDevice", {
        ...token,
        id: client.device || "phone",
      });
    } catch (error) {
      registered.current = undefined;
      throw error;
    }
  });
  useEffect(() => {
    if (!push || !foreground) return;
    const ask = !asked.current;
    asked.current = true;
    push
      .token(ask)
      .then((token) => {
        setDenied(false);
        return register(token);
      })
      .catch((error) =>
        error instanceof PermissionError ? setDenied(true) : report(error),
      );
  }, [push, foreground, register, report]);
  useEffect(
    () => push?.onToken((token) => void register(token).catch(report)),
    [push, register, report],
  );
  return denied;
}

/** Keeps the app's badge at the unread messages of the chats that are not muted, as "UnreadUnmuted" does in a push. */
export function useBadge(push?: PushAdapter): void {
  const { client, chats, report } = useSession();
  // A push may have changed the badge while the app was away.
  const foreground = useIsForeground();
  useEffect(() => {
    if (!push) return;
    let shown: bigint | undefined;
    const update = () => {
      // After a sign-out, the count must not return.
      if (client.error) return;
      const count = chats.totals?.loud;
      // A stored count is older than that of the last push.
      if (count === undefined || count === shown || !chats.current) return;
      shown = count;
      Promise.resolve(push.setBadge(Number(count))).catch(report);
    };
    update();
    return chats.subscribe(update);
  }, [push, client, chats, report, foreground]);
}

/** Opens the chat of a notification that the user taps. Its payload must have `conversation`. `Messenger` calls this itself. */
export function useNotificationTaps(navigate: Navigate): void {
  const { push } = useAdapters();
  const open = useStable(navigate);
  useEffect(
    () =>
      push?.onTap(({ conversation }) => {
        if (conversation && typeof conversation === "string")
          open({ screen: "conversation", conversation });
      }),
    [push, open],
  );
}

/** Removes a chat's notifications when the user looks at it. */
export function useDismissNotifications(
  conversation: string,
  visible: boolean,
): void {
  const { push } = useAdapters();
  const { report } = useSession();
  useEffect(() => {
    if (visible)
      Promise.resolve(
        push?.dismiss?.((payload) => payload.conversation === conversation),
      ).catch(report);
  }, [push, conversation, visible, report]);
}
