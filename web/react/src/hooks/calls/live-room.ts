import type { Viewer } from "@quorate/client";
import { useCallback, useEffect, useSyncExternalStore } from "react";
import { usePages, type Pages } from "../pages.js";
import { useRights } from "../people/rights.js";
import { useClient, useSession } from "../provider.js";
import { subscribeToNothing, useResource } from "../resource.js";
import {
  RoomWatch,
  emptyRoom,
  viewersMillis,
  type RoomSnapshot,
} from "./room-watch.js";

/** A live room, and what a viewer can do there. */
export interface LiveRoomState extends RoomSnapshot {
  /** Adds a like. It is undefined if the user may not. Taps are sent once a second. */
  like?: () => void;
}

/** Follows a live room. The user is a viewer while the component is mounted. */
export function useLiveRoom(conversation: string): LiveRoomState {
  const { client, writes, report } = useSession();
  const rights = useRights(conversation);
  const watch = useResource(
    useCallback(
      () => new RoomWatch(client.conversation(conversation), writes, report),
      [client, conversation, writes, report],
    ),
  );
  const room = useSyncExternalStore(
    watch?.subscribe ?? subscribeToNothing,
    () => watch?.get() ?? emptyRoom,
  );
  const like = useCallback(() => watch?.like(), [watch]);
  // Only a writer can create the counter.
  const mayLike =
    !room.error &&
    rights.may("speak") &&
    (room.likes !== undefined || rights.may("change"));
  return { ...room, like: mayLike ? like : undefined };
}

/** Lists a room's newest 1,000 viewers, newest first. The first page is read again every five seconds, until more are loaded. */
export function useViewers(conversation: string): Pages<Viewer> {
  const client = useClient();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { viewers, next } = await client.call(
          "listViewers",
          { conversation, after, limit: 100 },
          { signal },
        );
        return { items: viewers, next };
      },
      [client, conversation],
    ),
  );
  const { reload } = pages;
  const short = pages.items.length <= 100;
  useEffect(() => {
    if (!short) return;
    const timer = setInterval(reload, viewersMillis);
    return () => clearInterval(timer);
  }, [reload, short]);
  return pages;
}
