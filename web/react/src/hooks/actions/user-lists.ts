import type { Message, Receipt, UserPage } from "@quorate/client";
import { useCallback, useEffect, useRef } from "react";
import { usePages, type Pages } from "../pages.js";
import { useClient } from "../provider.js";

/** Pages through users, and reads them again when `version` changes. */
function useUsers(
  list: (after: string, signal: AbortSignal) => Promise<UserPage>,
  version: unknown,
): Pages<string> {
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { users, next } = await list(after, signal);
        return { items: users, next };
      },
      [list],
    ),
  );
  const { reload } = pages;
  const read = useRef(version);
  useEffect(() => {
    if (read.current !== version) reload();
    read.current = version;
  }, [version, reload]);
  return pages;
}

/** Follows the ids of the users who have reacted to a message with an emoji. */
export function useReactors(
  conversation: string,
  { id, reactions }: Message,
  emoji: string,
): Pages<string> {
  const client = useClient();
  return useUsers(
    useCallback(
      (after, signal) =>
        client.call(
          "listReactors",
          { conversation, id, emoji, after },
          { signal },
        ),
      [client, conversation, id, emoji],
    ),
    reactions,
  );
}

/** Follows the ids of the users who have chosen an option of a poll that is not anonymous. */
export function useVoters(
  conversation: string,
  { id, pollResults }: Message,
  option: number,
): Pages<string> {
  const client = useClient();
  return useUsers(
    useCallback(
      (after, signal) =>
        client.call(
          "listVoters",
          { conversation, id, option, after },
          { signal },
        ),
      [client, conversation, id, option],
    ),
    pollResults,
  );
}

/** Pages through who has read one of the user's own messages, or with `unread` who has not. A higher count in `receipt` reloads it. */
export function useReaders(
  conversation: string,
  { id }: Message,
  { unread = false, receipt }: { unread?: boolean; receipt?: Receipt } = {},
): Pages<string> {
  const client = useClient();
  return useUsers(
    useCallback(
      (after, signal) =>
        client.call(
          "listReaders",
          { conversation, id, unread, after },
          { signal },
        ),
      [client, conversation, id, unread],
    ),
    receipt?.read,
  );
}
