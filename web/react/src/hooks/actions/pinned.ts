import type { Message } from "@quorate/client";
import { useEffect, useReducer, useState } from "react";
import { isNoAccess } from "../follow-log.js";
import { hasDisappeared, onDisappear } from "../lifetime.js";
import { useLogEntries } from "../log.js";
import { useSession } from "../provider.js";

const none: readonly Message[] = [];

/** Follows the pinned messages of a conversation that the user can read, oldest first. There are at most 50. */
export function usePinned(conversation: string): readonly Message[] {
  const { client, user, report } = useSession();
  const [version, reload] = useReducer((count: number) => count + 1, 0);
  const [held, setHeld] = useState({ conversation, messages: none });
  const pinned = held.conversation === conversation ? held.messages : none;
  useLogEntries(
    conversation,
    ({ what }) => {
      switch (what.case) {
        case "pinned":
          return reload();
        case "edited":
        case "recalled":
          // A pin that is being read is not in the list yet.
          if (
            what.value.pinned ||
            pinned.some(({ id }) => id === what.value.id)
          )
            reload();
          return;
        case "membersRemoved":
          if (what.value.users.includes(user)) reload();
          return;
        case "hidden":
        case "cleared":
        case "trimmed":
        case "rewritten":
        case "destroyed":
          if (pinned.length > 0) reload();
          return;
        default:
          return;
      }
    },
    reload,
  );
  useEffect(() => {
    if (version === 0) return;
    const request = new AbortController();
    const { signal } = request;
    void client.call("listPinned", { conversation }, { signal }).then(
      ({ messages }) => signal.aborted || setHeld({ conversation, messages }),
      (error) => {
        if (signal.aborted) return;
        if (isNoAccess(error)) setHeld({ conversation, messages: none });
        else report(error);
      },
    );
    return () => request.abort();
  }, [client, report, conversation, version]);
  useEffect(
    () =>
      onDisappear(client, held.messages, () =>
        setHeld((old) => ({
          ...old,
          messages: old.messages.filter((one) => !hasDisappeared(client, one)),
        })),
      ),
    [client, held],
  );
  return pinned;
}
