import {
  Preset,
  text as textDraft,
  textOf,
  type Draft,
  type Message,
  type Attachment,
} from "@quorate/client";
import { useCallback, useEffect, useRef, useSyncExternalStore } from "react";
import { useConversationInfo } from "./chats.js";
import type { DraftState } from "./drafts.js";
import { useAttachments } from "./media/attachments.js";
import { useSession } from "./provider.js";
import { typingEveryMillis } from "./typing.js";
import { allowsReceipts } from "./unsent.js";

/** The largest text that a message can have, in bytes of UTF-8. */
export const maxTextBytes = 5 << 10;
/** So many characters always fit into the 512 bytes of a quote. */
const quoteLength = 128;

type Files = readonly Attachment[];

/** The state and the actions of a message input. */
export interface ComposerState {
  text: string;
  /** Changes the text, and tells the others that the user is typing. */
  setText: (text: string) => void;
  /** How many characters do not fit into a message. The text is never cut. */
  excess: number;
  /** False if the text is too long, or blank without attachments. */
  canSubmit: boolean;
  /** Sends the text and the files of `useAttachments` through the outbox, or saves the edit. */
  submit: () => void;
  /** Sends each file as a message, at once and unchanged. `useAttachments` removes the position from photos. */
  sendFiles: (files: Files) => void;
  replyTo?: Message;
  editing?: Message;
  /** Ends the edit, or else the reply. */
  cancel: () => void;
  /** Saves the draft for the user's other devices. This also happens on unmount. */
  saveDraft: () => void;
}

/** Follows the draft of a conversation or thread: this device's, or else the one that the cluster has. */
export function useDraft(
  conversation: string,
  thread = "",
): DraftState & { text: string } {
  const { drafts, chats } = useSession();
  const local = useSyncExternalStore(drafts.subscribe, () =>
    drafts.get(conversation, thread),
  );
  const saved = useSyncExternalStore(chats.subscribe, () =>
    thread ? "" : chats.get(conversation)?.draft,
  );
  return { ...local, text: local?.text ?? saved ?? "" };
}

/** Holds what the user writes in a conversation, or in one of its threads. */
export function useComposer(conversation: string, thread = ""): ComposerState {
  const { client, drafts, outbox, report, rights } = useSession();
  const { info } = useConversationInfo(conversation);

  const draft = useDraft(conversation, thread);
  const attachments = useAttachments(conversation, thread);
  const typedAt = useRef(0);
  const saving = useRef(false);
  const saveDraft = useSaveDraft(conversation, thread);
  // Actions read the store, so that `setText` and `submit` can be called in one event.
  const current = () => ({ ...draft, ...drafts.get(conversation, thread) });
  const update = (change: DraftState) =>
    drafts.update(conversation, thread, change);
  const fieldsOf = (content: Draft): Draft => {
    // Receipts are on by default. If that guess is refused, `useUnsentActions` retries without them.
    const askReceipts = !info || allowsReceipts(info);
    return {
      ...content,
      ...replyFields(current().replyTo),
      thread,
      askReceipts,
    };
  };
  const send = (content: Draft, files?: Files) => {
    const fields = fieldsOf(content);
    update({ replyTo: undefined });
    return outbox.send(conversation, fields, { files }).catch(report);
  };
  const saveEdit = (edit: NonNullable<DraftState["edit"]>) => {
    if (saving.current) return;
    saving.current = true;
    void client
      .conversation(conversation)
      .edit(edit.message, withText(edit.message, edit.text.trim()))
      .then(
        () =>
          current().edit?.message === edit.message &&
          update({ edit: undefined }),
        report,
      )
      .finally(() => (saving.current = false));
  };
  const text = draft.edit?.text ?? draft.text;
  return {
    text,
    excess: excessOf(text.trim()),
    canSubmit:
      isSendable(text) ||
      (!draft.edit && !text.trim() && attachments.files.length > 0),
    replyTo: draft.edit ? undefined : draft.replyTo,
    editing: draft.edit?.message,
    saveDraft,
    setText(text) {
      const { edit } = current();
      update(edit ? { edit: { ...edit, text } } : { text });
      if (edit || !text || Date.now() - typedAt.current < typingEveryMillis)
        return;
      typedAt.current = Date.now();
      // In a live room it would go to every viewer.
      if (rights.get(conversation).info?.policy?.preset !== Preset.LIVE)
        client.conversation(conversation).typing();
    },
    submit() {
      const { edit, text } = current();
      if (edit) return isSendable(edit.text) ? saveEdit(edit) : undefined;
      if (excessOf(text.trim()) > 0) return;
      const content = textDraft(text.trim());
      if (!attachments.send(fieldsOf(content))) {
        if (!isSendable(text)) return;
        void send(content);
      }
      update({ text: "", replyTo: undefined });
      typedAt.current = 0;
      saveDraft();
    },
    sendFiles: (files) => files.forEach((file) => void send({}, [file])),
    cancel: () =>
      update(current().edit ? { edit: undefined } : { replyTo: undefined }),
  };
}

function useSaveDraft(conversation: string, thread: string): () => void {
  const { drafts, writes } = useSession();
  const save = useCallback(() => {
    if (!thread && excessOf(drafts.get(conversation, "")?.text ?? "") === 0)
      writes.add(drafts.save(conversation));
  }, [drafts, writes, conversation, thread]);
  useEffect(() => save, [save]);
  return save;
}

function replyFields(to?: Message): Draft {
  if (!to) return {};
  // A quote would show a targeted message to everyone.
  const text = to.targets.length > 0 ? "" : (textOf(to) ?? "");
  return { replyTo: to.id, quote: [...text].slice(0, quoteLength).join("") };
}

/** Returns the content of a message with another text, and with its attachments, mentions and type. */
function withText(
  { elements, contentType, mentions, mentionAll }: Message,
  text: string,
) {
  const attachments = elements.filter(({ what }) => what.case !== "text");
  const content: Pick<Draft, "body" | "elements" | "contentType"> =
    attachments.length > 0
      ? { elements: [...attachments, { what: { case: "text", value: text } }] }
      : textDraft(text);
  if (content.body && elements.length === 0) content.contentType = contentType;
  return { ...content, mentions, mentionAll };
}

function isSendable(text: string): boolean {
  return text.trim() !== "" && excessOf(text.trim()) === 0;
}

function excessOf(text: string): number {
  let bytes = 0;
  let excess = 0;
  for (const character of text) {
    const code = character.codePointAt(0)!;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
    if (bytes > maxTextBytes) excess++;
  }
  return excess;
}
