import {
  Preset,
  text as textDraft,
  type Draft,
  type Message,
} from "@quorate/client";
import type { DraftState } from "../drafts.js";
import type { Features } from "../features.js";
import type { Rights } from "../people/rights.js";
import type { Session } from "../session.js";
import { sourceOf } from "../text.js";
import { allowsReceipts } from "../unsent.js";
import { encodePreview, hasLink, linkPreviewOf } from "./link-preview.js";
import type { MemberDirectory } from "./member-directory.js";
import {
  allLabels,
  findLabels,
  findMentions,
  mentionFields,
  type MentionLabel,
} from "./mention-text.js";
import { replyFields } from "./quotes.js";

/** The fields of a message that an edit replaces. */
export type Content = Pick<
  Draft,
  "body" | "elements" | "contentType" | "mentions" | "mentionAll" | "custom"
>;

type Written = DraftState & { text: string };

/** Empties a draft that was sent. */
export const emptyDraft: DraftState = {
  text: "",
  replyTo: undefined,
  mentions: undefined,
  link: undefined,
  disappearSeconds: undefined,
};

/** Reports whether the user may mention all members. In a direct chat that means nothing. */
export function mayMentionAll(rights: Rights): boolean {
  return (
    rights.may("mentionAll") && rights.info?.policy?.preset !== Preset.PAIR
  );
}

/** Returns whom a draft's text mentions, in order. "" stands for all members. */
export function mentionedBy(
  { text, mentions = [] }: Written,
  rights: Rights,
  directory?: MemberDirectory,
): string[] {
  // "@all" is nobody's id, even where it is not allowed.
  const known = [...mentions, ...allLabels];
  const all = mayMentionAll(rights) || mentions.some(({ user }) => !user);
  return (
    directory?.resolve(text, known) ??
    findLabels(text, known).map(({ user }) => user)
  ).filter((user) => user || all);
}

/** Returns the message that a draft becomes. */
export function messageOf(
  draft: Written,
  thread: string,
  rights: Rights,
  features: Features,
  directory?: MemberDirectory,
): Draft {
  const { text, replyTo, disappearSeconds } = draft;
  const preview = draft.link?.preview;
  return {
    ...textDraft(text.trim()),
    ...mentionFields(
      features.mentions ? mentionedBy(draft, rights, directory) : [],
    ),
    ...replyFields(replyTo),
    custom:
      preview && hasLink(text, preview.url)
        ? encodePreview(preview)
        : undefined,
    thread,
    disappearSeconds,
    // Receipts are on by default. If that guess is refused, `useUnsentActions` retries without them.
    askReceipts:
      features.receipts && (!rights.info || allowsReceipts(rights.info)),
  };
}

/**
 * Returns the content of a message with another text, and with its attachments and type. A mention ends only when its
 * name is deleted from the text. `resolve` returns whom the new text mentions, given the labels of the old one.
 */
export function withText(
  { people }: Session,
  message: Message,
  text: string,
  resolve: (labels: MentionLabel[]) => string[],
): Content {
  const { elements, contentType, mentions, mentionAll } = message;
  const attachments = elements.filter(({ what }) => what.case !== "text");
  const content: Content =
    attachments.length > 0
      ? {
          elements: text
            ? [...attachments, { what: { case: "text", value: text } }]
            : attachments,
        }
      : textDraft(text);
  if (content.body && elements.length === 0) content.contentType = contentType;
  const link = linkPreviewOf(message);
  if (link && !hasLink(text, link.url)) content.custom = new Uint8Array();
  const named = findMentions(
    sourceOf(message) ?? "",
    message,
    (user) => people.view.get(user)?.profile?.name,
  );
  const unnamed = [...mentions, ...(mentionAll ? [""] : [])].filter(
    (user) => !named.some((span) => span.user === user),
  );
  return { ...content, ...mentionFields([...resolve(named), ...unnamed]) };
}
