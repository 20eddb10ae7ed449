import { textOf, type Element } from "@quorate/client";
import { useFeatures } from "../features.js";
import { useAttachments } from "../media/attachments.js";
import { isReady, outgoingFile } from "../media/pending-files.js";
import { splitIntoMessages } from "../media/split.js";
import { useRights } from "../people/rights.js";
import { useSession } from "../provider.js";
import { emptyDraft, messageOf } from "./content.js";
import { useDraft, useSaveDraft } from "./draft.js";
import { useMemberDirectory } from "./mentions.js";

/** Schedules a composer's draft. */
export interface SendLater {
  /** False while an attached file is being prepared, or needs the user's decision. */
  filesReady: boolean;
  /** Uploads the files and schedules the message. The draft stays until the cluster has it. */
  sendLater: (at: Date, signal?: AbortSignal) => Promise<void>;
}

/** Returns the means to send the draft of a conversation or a thread at a later time. */
export function useSendLater(conversation: string, thread = ""): SendLater {
  const { client, drafts } = useSession();
  const draft = useDraft(conversation, thread);
  const rights = useRights(conversation);
  const directory = useMemberDirectory(conversation);
  const features = useFeatures(conversation);
  const saveDraft = useSaveDraft(conversation, thread);
  const { files, remove } = useAttachments(conversation, thread);
  const filesReady = files.every(isReady);
  const sendLater = async (at: Date, signal?: AbortSignal) => {
    // An unprepared photo would give away its position.
    if (!filesReady) throw new Error("an attached file is not ready");
    const to = client.conversation(conversation);
    const whole = messageOf(draft, thread, rights, features, directory);
    const parts = splitIntoMessages(whole, files.map(outgoingFile));
    for (const [index, part] of parts.entries()) {
      const elements: Element[] = [];
      for (const { file, name, media } of part.files) {
        const element = await to.upload(file, { name, signal });
        const value = element.what.value as NonNullable<typeof media>;
        for (const field of ["width", "height", "seconds"] as const)
          value[field] ||= media?.[field] ?? 0;
        elements.push(element);
      }
      const value = textOf(part.draft);
      const caption = value ? [{ what: { case: "text" as const, value } }] : [];
      const content = part.files.length > 0 && {
        body: undefined,
        elements: [...elements, ...caption],
      };
      await to.schedule({ ...part.draft, ...content }, at, { signal });
      for (const { pending } of part.files) remove(pending.id);
      const text = drafts.get(conversation, thread)?.text ?? draft.text;
      if (index > 0 || text !== draft.text) continue;
      drafts.update(conversation, thread, emptyDraft);
      saveDraft();
    }
  };
  return { filesReady, sendLater };
}
