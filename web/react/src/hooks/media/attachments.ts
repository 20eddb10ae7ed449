import { text, type Attachment, type Draft } from "@quorate/client";
import { useEffect, useMemo, useSyncExternalStore } from "react";
import { useSession } from "../provider.js";
import type { FileContent } from "./content.js";
import type { PendingFile, Recording } from "./pending-files.js";

/** The files of a draft. The functions keep their identity, and act on the current state. */
export interface Attachments {
  /** What `send` would send, in order. */
  files: readonly PendingFile[];
  /** Attaches files. If the draft would have more than 100, it attaches none and sets `tooMany`. */
  add: (files: Iterable<Attachment>) => void;
  tooMany: boolean;
  /** Removes one of `files` or `waiting`. */
  remove: (id: string) => void;
  /** Whether photos are sent at full size and with their position. */
  original: boolean;
  /** Chooses that for all of `files`, or for one of `files` or `waiting`. */
  setOriginal: (original: boolean, id?: string) => void;
  /**
   * Sends the files through the outbox, and empties `files`. The draft has the caption, the reply and the
   * mentions, and its text may be empty. Returns false, and sends nothing, if there are no files.
   */
  send: (draft?: string | Draft) => boolean;
  /** Files that were sent while one of them was not ready. One that is `unstripped` or `lost` needs `setOriginal` or `remove`. */
  waiting: readonly PendingFile[];
  /** Attaches a voice message while it is recorded. `empty` gives its name and type. */
  record: (empty: FileContent) => Recording;
}

/**
 * Holds the files that the user has attached in a conversation or a thread. They survive a switch of chats,
 * and with a store a reload.
 *
 * More than 10 files, or a long caption, make several messages. Later texts wait for photos that are being
 * scaled, but polls and forwards do not.
 */
export function useAttachments(conversation: string, thread = ""): Attachments {
  const { pendingFiles: pending } = useSession();
  const all = useSyncExternalStore(pending.all.subscribe, pending.all.get);
  const tooMany = useSyncExternalStore(
    pending.overflow.subscribe,
    () => pending.overflow.get() === `${thread} ${conversation}`,
  );
  useEffect(() => void pending.refresh(), [pending, conversation, thread]);
  const actions = useMemo(
    () => ({
      add: (files: Iterable<Attachment>) =>
        pending.add(conversation, thread, [...files]),
      remove: (id: string) => pending.remove(id),
      setOriginal: (original: boolean, id?: string) =>
        pending.setOriginal(
          id ? [id] : pending.of(conversation, thread).map((one) => one.id),
          original,
        ),
      send: (draft: string | Draft = {}) =>
        pending.send(
          conversation,
          thread,
          typeof draft === "string" ? text(draft) : draft,
        ),
      record: (empty: FileContent) =>
        pending.record(conversation, thread, empty),
    }),
    [pending, conversation, thread],
  );
  return useMemo(() => {
    const here = all.filter(
      (one) => one.conversation === conversation && one.thread === thread,
    );
    const files = here.filter(({ message }) => !message);
    return {
      ...actions,
      files,
      tooMany,
      original: files.some(({ original }) => original),
      waiting: here.filter(({ message }) => message),
    };
  }, [all, actions, tooMany, conversation, thread]);
}
