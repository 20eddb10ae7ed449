import { Preset, type Attachment, type Message } from "@quorate/client";
import { useCallback, useRef, useSyncExternalStore } from "react";
import {
  emptyDraft,
  mayMentionAll,
  mentionedBy,
  messageOf,
  withText,
} from "./compose/content.js";
import { excessOf, useDraft, useSaveDraft } from "./compose/draft.js";
import type { PendingEdit } from "./compose/edits.js";
import {
  findLabels,
  type MentionLabel,
  type Mentionable,
} from "./compose/mention-text.js";
import { useMemberDirectory } from "./compose/mentions.js";
import { useCurrentReply } from "./compose/replies.js";
import type { DraftState } from "./drafts.js";
import { useFeatures } from "./features.js";
import { useAttachments } from "./media/attachments.js";
import { useRights, type Denial } from "./people/rights.js";
import { useSession } from "./provider.js";
import { subscribeToNothing } from "./resource.js";
import { typingEveryMillis } from "./typing.js";

export { maxTextBytes, useDraft } from "./compose/draft.js";

/** The state and the actions of a message input. */
export interface ComposerState {
  text: string;
  /** Changes the text, and tells the others that the user is typing. */
  setText: (text: string) => void;
  /** How many characters do not fit into a message. The text is never cut. */
  excess: number;
  /** Why the cluster would refuse a `submit` now. Check it first to keep the draft. */
  denial?: Denial;
  /** False if the text is too long, or blank without attachments. */
  canSubmit: boolean;
  /** Sends the text and the files of `useAttachments` through the outbox, or saves the edit. */
  submit: () => void;
  /** Sends each file as a message, at once and unchanged. `useAttachments` removes the position from photos. */
  sendFiles: (files: readonly Attachment[]) => void;
  replyTo?: Message;
  /** It stays until the cluster has the edit. An unsent message has no `id`, and stays until the outbox has it. */
  editing?: Message;
  /** Ends the edit, also one that waits for a connection, or else the reply. */
  cancel: () => void;
  /** The saved edits that are on their way or were refused. */
  pendingEdits: readonly PendingEdit[];
  /** Puts one of them into the input again. */
  resumeEdit: (edit: PendingEdit) => void;
  discardEdit: (edit: PendingEdit) => void;
  /** Saves the draft for the user's other devices. This also happens on unmount. */
  saveDraft: () => void;
  /** The first 100 members, and those that `lookUpMembers` has found. "@" and the id or the name of one mentions them. */
  members: readonly Mentionable[];
  /** In a larger group, looks for the ids in a text and for a part of a name. */
  lookUpMembers: (text: string, query?: string) => void;
  /** Says whom a label in the text mentions. */
  mention: (picked: MentionLabel) => void;
  mayMentionAll: boolean;
}

const nobody: readonly Mentionable[] = [];

/** Holds what the user writes in a conversation, or in one of its threads. */
export function useComposer(conversation: string, thread = ""): ComposerState {
  const session = useSession();
  const { client, drafts, edits, outbox, pendingFiles, report } = session;
  const rights = useRights(conversation);
  const draft = useDraft(conversation, thread);
  const attachments = useAttachments(conversation, thread);
  const features = useFeatures(conversation);
  const directory = useMemberDirectory(conversation);
  const members = useSyncExternalStore(
    directory?.subscribe ?? subscribeToNothing,
    () => (features.mentions && directory?.get()) || nobody,
  );
  const pendingEdits = useSyncExternalStore(edits.subscribe, edits.get).filter(
    (one) => one.conversation === conversation && one.message.thread === thread,
  );
  const typedAt = useRef(0);
  const saveDraft = useSaveDraft(conversation, thread);
  useCurrentReply(conversation, thread, draft.replyTo?.id);
  // Actions read the store, so that `setText` and `submit` can be called in one event.
  const current = () => ({ ...draft, ...drafts.get(conversation, thread) });
  const update = (change: DraftState) =>
    drafts.update(conversation, thread, change);
  const saveEdit = (edit: NonNullable<DraftState["edit"]>) => {
    const { text } = edit;
    // An unsent message may have been sent since the edit began.
    const shown = session.openLists.get(`${thread} ${conversation}`)?.messages;
    const { id, clientId, from } = edit.message;
    const sent = id
      ? undefined
      : shown?.findLast(
          (one) => one.clientId === clientId && one.from === from,
        );
    const message = sent ?? edit.message;
    const content = withText(session, message, text, (labels) =>
      features.mentions
        ? mentionedBy(
            { text, mentions: [...(current().mentions ?? []), ...labels] },
            rights,
            directory,
          )
        : findLabels(text, labels).map(({ user }) => user),
    );
    if (sent) update({ edit: { message, text } });
    if (message.id) return edits.save({ conversation, message, text }, content);
    outbox.edit(clientId, content).then(() => {
      if (current().edit?.text.trim() === text) update({ edit: undefined });
    }, report);
  };
  const text = draft.edit?.text ?? draft.text;
  const denial = rights.denial(draft.edit ? "speak" : "send");
  const excess = excessOf(text.trim());
  return {
    text,
    excess,
    denial,
    canSubmit:
      excess === 0 &&
      (text.trim() !== "" || (!draft.edit && attachments.files.length > 0)),
    replyTo: draft.edit ? undefined : draft.replyTo,
    editing: draft.edit?.message,
    pendingEdits,
    saveDraft,
    members,
    mayMentionAll: features.mentions && mayMentionAll(rights),
    lookUpMembers: useCallback(
      (text, query) => directory?.lookUp(text, query),
      [directory],
    ),
    setText(text) {
      const { edit, mentions, text: waiting } = current();
      const texts = edit ? `${text} ${waiting}` : text;
      update({
        ...(edit ? { edit: { ...edit, text } } : { text }),
        mentions: mentions?.filter((one) => findLabels(texts, [one])[0]),
      });
      if (edit || !text || Date.now() - typedAt.current < typingEveryMillis)
        return;
      typedAt.current = Date.now();
      // In a live room it would go to every viewer.
      if (rights.info?.policy?.preset !== Preset.LIVE)
        client.conversation(conversation).typing();
    },
    mention: (picked) =>
      update({ mentions: [picked, ...(current().mentions ?? [])] }),
    submit() {
      const { edit } = current();
      const text = (edit ?? current()).text.trim();
      if (excessOf(text) > 0) return;
      if (edit) return text ? saveEdit({ ...edit, text }) : undefined;
      const message = messageOf(current(), thread, rights, features, directory);
      if (!attachments.send(message)) {
        if (!text) return;
        pendingFiles.sendText(conversation, thread, message);
      }
      update(emptyDraft);
      typedAt.current = 0;
      saveDraft();
    },
    sendFiles(files) {
      const { disappearSeconds } = current();
      for (const file of files) {
        const { replyTo } = current();
        const fields = { text: "", replyTo, disappearSeconds };
        update({ replyTo: undefined, disappearSeconds: undefined });
        outbox
          .send(conversation, messageOf(fields, thread, rights, features), {
            files: [file],
          })
          .catch(report);
      }
    },
    cancel() {
      const { edit } = current();
      if (edit) edits.cancel(edit.message.id);
      update(edit ? { edit: undefined } : { replyTo: undefined });
    },
    resumeEdit: ({ message, text }) => update({ edit: { message, text } }),
    discardEdit: ({ message }) => edits.cancel(message.id),
  };
}
