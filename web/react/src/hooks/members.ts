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

/** Follows the members of a conversation, in the order of their ids. */
export function useMembers(conversation: string): Pages<Member> {
  const client = useClient();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { members, next } = await client.call(
          "listMembers",
          { conversation, after, limit: 100 },
          { signal },
        );
        return { items: members, next };
      },
      [client, conversation],
    ),
  );
  useLogEntries(conversation, ({ what }) => {
    if (memberChanges.includes(what.case ?? "")) pages.reload();
  });
  return pages;
}
