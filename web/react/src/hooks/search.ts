import type { Message } from "@quorate/client";
import { useCallback } from "react";
import { usePages, type Pages } from "./pages.js";
import { useClient } from "./provider.js";

const debounceMillis = 250;

/** Searches messages as the user types, newest first: in one conversation, or else in all. */
export function useSearch(text: string, conversation?: string): Pages<Message> {
  const client = useClient();
  const query = text.trim();
  return usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        if (!query) return { items: [], next: "" };
        const { messages, next } = await client.call(
          "searchMessages",
          { query, conversation, after },
          { signal },
        );
        return { items: messages, next };
      },
      [client, query, conversation],
    ),
    query ? debounceMillis : 0,
  );
}
