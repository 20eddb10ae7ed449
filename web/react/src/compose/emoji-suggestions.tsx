import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { withoutCode } from "../hooks/compose/mention-text.js";
import { SuggestionList } from "./mention-picker.js";
import { useEmojiFinder } from "./shortcodes.js";

/** An emoji in the user's skin tone, with its name. */
export interface EmojiSuggestion {
  emoji: string;
  name: string;
}

/** Times, links and smileys such as ":D" and ":-)" do not match, so Enter still sends them. */
const shortcode = /(?<=^|\s):(\+1|[a-z][a-z\d_]{1,30}|\p{sc=Han}{1,8}):?$/u;

/** Suggests emoji while the caret follows a word such as ":smile". Their names are loaded on demand. */
export function useEmojiSuggestions(
  text: string,
  caret: number,
  replace: (start: number, end: number, inserted: string) => void,
) {
  const match = shortcode.exec(withoutCode(text).slice(0, caret));
  const start = match?.index;
  const [dismissed, setDismissed] = useState<number>();
  if (dismissed !== undefined && dismissed !== start) setDismissed(undefined);
  const query = dismissed === start ? undefined : match?.[1];
  const { finder } = useEmojiFinder(!!query);
  // A complete shortcode needs no choice, so Enter sends it.
  const complete = query && match![0].endsWith(":") && finder?.byCode(query);
  const suggestions = query && finder && !complete ? finder.suggest(query) : [];
  const [moved, setMoved] = useState({ query, index: 0 });
  if (moved.query !== query) setMoved({ query, index: 0 });
  const { length } = suggestions;
  return {
    suggestions,
    active: moved.index,
    move: (step: number) =>
      setMoved({ query, index: (moved.index + step + length) % length }),
    dismiss: () => setDismissed(start),
    pick: ({ emoji }: EmojiSuggestion) => replace(start!, caret, emoji),
  };
}

/** The emoji that match a word that is being typed. */
export function EmojiSuggestions({
  id,
  suggestions,
  active,
  pick,
}: ReturnType<typeof useEmojiSuggestions> & { id: string }): ReactNode {
  return (
    <SuggestionList
      id={id}
      label={useStrings().emoji}
      suggestions={suggestions}
      active={active}
      onPick={pick}
    >
      {({ emoji, name }) => (
        <>
          <span className="qr-suggested-emoji" aria-hidden>
            {emoji}
          </span>
          <bdi>{name}</bdi>
        </>
      )}
    </SuggestionList>
  );
}
