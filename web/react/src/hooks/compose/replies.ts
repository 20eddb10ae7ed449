import type { Message } from "@quorate/client";
import { useEffect, useReducer } from "react";
import { useLogEntries } from "../log.js";
import { useSession } from "../provider.js";
import { useStable } from "../resource.js";

/** Keeps the message that a draft replies to current. The reply ends if that is recalled or disappears. */
export function useCurrentReply(
  conversation: string,
  thread: string,
  id?: string,
): void {
  const { client, drafts } = useSession();
  const update = useStable((message: Message) => {
    const old = drafts.get(conversation, thread)?.replyTo;
    if (old?.id !== message.id) return;
    if (message.recalled || message.editedMillis > old.editedMillis)
      drafts.update(conversation, thread, {
        replyTo: message.recalled ? undefined : message,
      });
  });
  // The message is read again once the log is followed, for a change in between.
  const [starts, onStart] = useReducer((count: number) => count + 1, 0);
  useLogEntries(
    conversation,
    ({ what }) => {
      if (what.case === "edited" || what.case === "recalled")
        update(what.value);
    },
    onStart,
  );
  useEffect(() => {
    if (!id) return;
    const request = new AbortController();
    const { signal } = request;
    client.call("getMessages", { conversation, ids: [id] }, { signal }).then(
      ({ messages }) => messages.forEach(update),
      () => {}, // sending the reply will tell
    );
    return () => request.abort();
  }, [client, conversation, id, update, starts]);
}
