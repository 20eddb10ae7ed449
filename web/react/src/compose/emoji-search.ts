import type { LocalRecords } from "../hooks/local-records.js";
import type { EmojiSuggestion } from "./emoji-suggestions.js";
import { emojiGroups } from "./gen/emoji.js";
import { withTone } from "./skin-tone.js";

/** An emoji with its names. */
export interface Emoji {
  plain: string;
  /** Its form with the lightest skin tone, or "". */
  light: string;
  en: string;
  zh: string;
  /** Its shortcodes on GitHub, such as "tada". */
  codes: string[];
  /** Names and keywords in lower case, each after a space. */
  words: string;
}

/** All emoji, in Unicode's groups and order. */
export const groups: readonly Emoji[][] = emojiGroups.map((group) =>
  group.split("\n").map((line) => {
    const [
      plain = "",
      light = "",
      en = "",
      zh = "",
      keywords,
      shortcodes = "",
    ] = line.split("|");
    const words =
      ` ${plain} ${en} ${zh} ${keywords} ${shortcodes.replaceAll("_", " ")} `
        .toLowerCase()
        .replace(/[:,“”]/g, "");
    return { plain, light, en, zh, words, codes: shortcodes.split(" ") };
  }),
);

const all = groups.flat();

/** The emoji by their plain form. */
export const byPlain = new Map(all.map((emoji) => [emoji.plain, emoji]));

/** Returns the emoji that match all words of a query: exact shortcodes and names first, then whole words, then the rest. */
export function searchEmoji(query: string): Emoji[] {
  const terms = query
    .toLowerCase()
    .split(/[\s:_]+/)
    .filter(Boolean);
  const phrase = terms.join(" ");
  // Chinese has no spaces, so it also matches inside a word.
  const needles = terms.map((term) =>
    /^[!-~]/.test(term) ? ` ${term}` : term,
  );
  const rank = ({ en, zh, words, codes }: Emoji) =>
    codes.includes(query)
      ? -1
      : en.toLowerCase() === phrase || zh === phrase
        ? 0
        : ` ${en} `.includes(` ${phrase} `)
          ? 1
          : terms.every((term) => words.includes(` ${term} `))
            ? 2
            : 3;
  return all
    .filter(({ words }) => needles.every((needle) => words.includes(needle)))
    .sort((a, b) => rank(a) - rank(b));
}

const maxSuggestions = 12;

/** Finds emoji in the user's skin tone. */
export interface EmojiFinder {
  /** Returns the best emoji for a word, named in that word's language. */
  suggest: (query: string) => EmojiSuggestion[];
  /** Returns the emoji that has exactly this shortcode. */
  byCode: (code: string) => string | undefined;
}

/** Reads the user's skin tone, and returns a finder for it. */
export async function emojiFinder(records: LocalRecords): Promise<EmojiFinder> {
  const { tone = 0 } = (await records.get<{ tone: number }>("emoji")) ?? {};
  return {
    suggest: (query) =>
      searchEmoji(query)
        .slice(0, maxSuggestions)
        .map((one) => ({
          emoji: withTone(one, tone),
          name: /^[!-~]/.test(query) ? one.en : one.zh,
        })),
    byCode(code) {
      const found = all.find(({ codes }) => codes.includes(code));
      return found && withTone(found, tone);
    },
  };
}
