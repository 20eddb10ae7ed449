// A message lists the users whom it mentions, but not where. So "@" and a name in its text are matched with that list.
import type { Message } from "@quorate/client";
import { punctuation } from "./punctuation.js";

/** A user who can be mentioned. */
export interface Mentionable {
  user: string;
  /** The name in their profile. */
  name?: string;
  /** Their name in this conversation. */
  nickname?: string;
  avatar?: string;
}

/** A text that mentions a user when it follows "@". The user "" stands for all members. */
export interface MentionLabel {
  user: string;
  label: string;
}

/** Where a text mentions a user. `start` is the index of the "@". */
export interface MentionSpan extends MentionLabel {
  start: number;
  end: number;
}

/** The cluster's limit for one message. */
const maxMentions = 100;
/** Bounds the work for a received text. */
const maxAtSigns = 2 * maxMentions;

/** These work in every language, so that each reader's kit knows them. */
export const allLabels: readonly MentionLabel[] = [
  "all",
  "everyone",
  "所有人",
].map((label) => ({ user: "", label }));

/** The letters of alphabets that put spaces between words. Older Hermes has no `\p`. */
const letter = `(?![${punctuation}])[\\w\\u00c0-\\u06ff\\u1e00-\\u1fff]`;
/** After these, "@" is part of an e-mail address or a link. */
const beforeAddress = new RegExp(`${letter}|[/@+=]`);
const insideWord = new RegExp(`^${letter}[.@/-]?${letter}`);
const wordEnd = `\\s@,;:!?()"${punctuation}`;
const word = new RegExp(`^[^${wordEnd}]*[^${wordEnd}.]`);

/** Code is between backticks, as in Markdown. A fence that is not closed lasts to the end. */
const code = /```[^]*?(?:```|$)|``[^]*?``|`[^`\n]*`/g;

/** Replaces a text's code with as many backticks, so that indexes stay the same. */
export function withoutCode(text: string): string {
  return text.replace(code, (found) => "`".repeat(found.length));
}

/** Returns the indexes at which a mention can begin. */
export function atSigns(text: string): number[] {
  return [...withoutCode(text).matchAll(/[@＠]/g)]
    .map(({ index }) => index)
    .filter((index) => !beforeAddress.test(text[index - 1] ?? ""));
}

/** Returns the texts that mention a user. The first tells apart users with the same name. */
export function labelsOf({
  user,
  name,
  nickname,
}: Mentionable): MentionLabel[] {
  return [name && `${name} (${user})`, user, name, nickname].flatMap((label) =>
    label ? { user, label } : [],
  );
}

/** Finds labels in a text. The longest wins, then one in the same case, then the first. */
export function findLabels(
  text: string,
  labels: readonly MentionLabel[],
): MentionSpan[] {
  const spans: MentionSpan[] = [];
  const byLowerCase = new Map<string, MentionLabel[]>();
  for (const one of labels) {
    const lower = one.label.toLowerCase();
    if (!byLowerCase.get(lower)?.push(one)) byLowerCase.set(lower, [one]);
  }
  const lengths = [...new Set(labels.map(({ label }) => label.length))].sort(
    (a, b) => b - a,
  );
  for (const start of atSigns(text)) {
    if (start < (spans.at(-1)?.end ?? 0)) continue;
    for (const length of lengths) {
      const end = start + 1 + length;
      const label = text.slice(start + 1, end);
      const matches =
        end <= text.length && byLowerCase.get(label.toLowerCase());
      if (!matches || insideWord.test(text.slice(end - 1, end + 2))) continue;
      const { user } =
        matches.find((one) => one.label === label) ?? matches[0]!;
      spans.push({ user, label, start, end });
      break;
    }
  }
  return spans;
}

/** Returns the words after an "@" that are outside of `spans`, with each as its own user id. */
export function otherWords(
  text: string,
  spans: readonly MentionSpan[],
): MentionSpan[] {
  return atSigns(text).flatMap((start) => {
    const label = word.exec(text.slice(start + 1, start + 66))?.[0];
    return label && !spans.some((one) => one.start <= start && start < one.end)
      ? { user: label, label, start, end: start + 1 + label.length }
      : [];
  });
}

/** Finds the mentions of a message in its text, in their order. Only the first 200 "@" count. */
export function findMentions(
  whole: string,
  { mentions, mentionAll }: Pick<Message, "mentions" | "mentionAll">,
  nameOf: (user: string) => string | undefined,
): MentionSpan[] {
  const text = whole.slice(0, atSigns(whole)[maxAtSigns]);
  const spans = findLabels(text, [
    ...mentions.flatMap((user) => labelsOf({ user, name: nameOf(user) })),
    ...(mentionAll ? allLabels : []),
  ]);
  // A nickname or an earlier name matches nobody. The order then tells who is meant.
  const missing = mentions.filter((one) => !spans.some((s) => s.user === one));
  const others = missing.length > 0 ? otherWords(text, spans) : [];
  if (others.length === missing.length)
    spans.push(...others.map((span, i) => ({ ...span, user: missing[i]! })));
  return spans.sort((a, b) => a.start - b.start);
}

/** Returns the fields of a message that mentions some users. */
export function mentionFields(
  users: readonly string[],
): Pick<Message, "mentions" | "mentionAll"> {
  return {
    mentions: [...new Set(users)].filter(Boolean).slice(0, maxMentions),
    mentionAll: users.includes(""),
  };
}
