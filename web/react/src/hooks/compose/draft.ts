import { useCallback, useEffect, useSyncExternalStore } from "react";
import type { DraftState } from "../drafts.js";
import { useSession } from "../provider.js";
import { byteLength } from "../text.js";

/** The largest text that a message can have, in bytes of UTF-8. */
export const maxTextBytes = 5 << 10;

/** Follows the draft of a conversation or thread: this device's, or else the one that the cluster has. */
export function useDraft(
  conversation: string,
  thread = "",
): DraftState & { text: string } {
  const { drafts, chats } = useSession();
  useEffect(
    () => void drafts.load(conversation, thread),
    [drafts, conversation, thread],
  );
  const local = useSyncExternalStore(drafts.subscribe, () =>
    drafts.get(conversation, thread),
  );
  const saved = useSyncExternalStore(chats.subscribe, () =>
    thread ? "" : chats.get(conversation)?.draft,
  );
  return { ...local, text: local?.text ?? saved ?? "" };
}

/** Returns a function that saves a chat's draft in the cluster, and calls it on unmount. */
export function useSaveDraft(conversation: string, thread: string): () => void {
  const { drafts, writes } = useSession();
  const save = useCallback(() => {
    if (!thread && excessOf(drafts.get(conversation, "")?.text ?? "") === 0)
      writes.add(drafts.save(conversation));
  }, [drafts, writes, conversation, thread]);
  useEffect(() => save, [save]);
  return save;
}

/** Returns how many characters of a text do not fit into a message. */
export function excessOf(text: string): number {
  let bytes = 0;
  let excess = 0;
  for (const character of text) {
    bytes += byteLength(character);
    if (bytes > maxTextBytes) excess++;
  }
  return excess;
}
