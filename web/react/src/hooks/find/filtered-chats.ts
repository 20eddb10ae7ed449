import { ChatList, parseJson, stringifyJson, type Chat } from "@quorate/client";
import { useCallback, useSyncExternalStore } from "react";
import type { Pages } from "../pages.js";
import { useSession } from "../provider.js";
import { subscribeToNothing, useResource } from "../resource.js";

/** Selects chats by their properties, such as `{ status: "open" }` or `{ status: { $in: ["open", "paid"] } }`. */
export type ChatProperties = Record<string, unknown>;

const none: readonly Chat[] = [];

/**
 * Follows the chats with these properties, also archived ones. The filter is compared by value.
 * The app setting `chats.properties` must name each property. The list is not stored, so it needs a connection.
 */
export function useFilteredChats(
  properties: ChatProperties,
): Omit<Pages<Chat>, "reload" | "error"> {
  const { client, report } = useSession();
  const filter = stringifyJson(properties);
  const list = useResource(
    useCallback(() => {
      const list = new ChatList(client, {
        properties: parseJson(filter) as ChatProperties,
      });
      list.on("error", report);
      return list;
    }, [client, filter, report]),
  );
  useSyncExternalStore(
    list?.subscribe ?? subscribeToNothing,
    () => list?.version,
  );
  return {
    items: list?.chats ?? none,
    loading: !list?.current,
    more: list?.more ?? false,
    loadMore: useCallback(
      () => void list?.loadMore().catch(report),
      [list, report],
    ),
  };
}
