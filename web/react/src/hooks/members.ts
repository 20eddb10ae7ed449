import type { Member } from "@quorate/client";
import { useCallback } from "react";
import { useLogEntries } from "./log.js";
import { usePages, type Pages } from "./pages.js";
import { useClient } from "./provider.js";

const memberChanges = [
  "membersAdded",
  "membersRemoved",
  "membersChanged",
  "roleChanged",
  "muted",
  "unmuted",
  "banned",
];

const debounceMillis = 250;

/** Follows the members of a conversation, in the order of their ids. A text selects them by name, nickname or id. */
export function useMembers(conversation: string, text = ""): Pages<Member> {
  const client = useClient();
  const query = text.trim();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        if (query) {
          const { members, next } = await client.call(
            "searchMembers",
            { conversation, query, after },
            { signal },
          );
          return { items: members.flatMap(({ member }) => member ?? []), next };
        }
        const { members, next } = await client.call(
          "listMembers",
          { conversation, after, limit: 100 },
          { signal },
        );
        return { items: members, next };
      },
      [client, conversation, query],
    ),
    query ? debounceMillis : 0,
  );
  useLogEntries(conversation, ({ what }) => {
    if (memberChanges.includes(what.case ?? "")) pages.reload();
  });
  return pages;
}
