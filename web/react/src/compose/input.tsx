import {
  useId,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
  type RefObject,
} from "react";
import { useConfig } from "../config.js";
import type { Mentionable } from "../hooks/compose/mention-text.js";
import { useMentionSuggestions } from "../hooks/compose/mentions.js";
import type { ComposerState } from "../hooks/composer.js";
import { IconButton } from "../icon.js";
import { isComposing } from "../keyboard.js";
import { hasLayout } from "../layout.js";

/** On a touch screen Enter begins a new line, and the focus would bring up the keyboard. */
export const isTouchScreen = () =>
  hasLayout() && matchMedia("(pointer: coarse)").matches;

/** The text field of a composer, with the pickers for mentions and emoji. */
export function Input({
  composer,
  label,
  field,
  onFiles,
}: {
  composer: ComposerState;
  label: string;
  field: RefObject<HTMLTextAreaElement | null>;
  onFiles: (files: File[]) => void;
}): ReactNode {
  const { strings, EmojiPicker, MentionPicker } = useConfig();
  const { text } = composer;
  const id = useId();
  /** It is 0 without the focus, which hides the suggestions. */
  const [caret, setCaret] = useState(0);
  const [emojiButton, setEmojiButton] = useState<HTMLElement>();
  const mentions = useMentionSuggestions(
    composer,
    caret,
    strings.mentionAllLabel,
  );
  const { suggestions, active } = mentions;
  const suggestion = suggestions[active];
  const nextCaret = useRef<number>(undefined);
  useLayoutEffect(() => fitHeight(field.current), [field, text]);
  useLayoutEffect(() => {
    const at = nextCaret.current;
    if (at === undefined || emojiButton) return;
    nextCaret.current = undefined;
    field.current?.setSelectionRange(at, at);
    field.current?.focus();
    setCaret(at);
  }, [field, text, caret, emojiButton]);
  const mention = (one: Mentionable) =>
    setCaret((nextCaret.current = mentions.pick(one)));
  const insert = (emoji: string) => {
    const { selectionStart, selectionEnd } = field.current!;
    const before = text.slice(0, selectionStart) + emoji;
    composer.setText(before + text.slice(selectionEnd));
    nextCaret.current = before.length;
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, shiftKey } = event;
    if (shiftKey || isComposing(event)) return;
    if (!suggestion) {
      if (key !== "Enter" || isTouchScreen()) return;
      composer.submit();
    } else if (key === "Enter" || key === "Tab") mention(suggestion);
    else if (key === "ArrowDown") mentions.move(1);
    else if (key === "ArrowUp") mentions.move(-1);
    else if (key === "Escape") mentions.dismiss();
    else return;
    event.preventDefault();
    event.stopPropagation();
  };
  return (
    <>
      <textarea
        ref={field}
        rows={1}
        dir={text ? "auto" : undefined}
        aria-label={label}
        placeholder={label}
        aria-invalid={composer.excess > 0}
        aria-autocomplete="list"
        aria-controls={suggestion && id}
        aria-activedescendant={suggestion && `${id}-${active}`}
        value={text}
        onChange={({ target }) => {
          composer.setText(target.value);
          setCaret(target.selectionEnd);
        }}
        onSelect={({ currentTarget }) => setCaret(currentTarget.selectionEnd)}
        onBlur={() => setCaret(0)}
        onKeyDown={onKeyDown}
        onPaste={(event) => {
          const { clipboardData: data } = event;
          // Office programs copy a picture of the text along with it.
          if (data.getData("text/plain") || data.files.length === 0) return;
          event.preventDefault();
          onFiles([...data.files]);
        }}
      />
      {suggestion && (
        <MentionPicker
          id={id}
          suggestions={suggestions}
          active={active}
          onPick={mention}
        />
      )}
      <IconButton
        icon="react"
        label={strings.emoji}
        aria-haspopup="dialog"
        aria-expanded={!!emojiButton}
        onClick={({ currentTarget }) => setEmojiButton(currentTarget)}
      />
      {emojiButton && (
        <EmojiPicker
          anchor={emojiButton}
          onPick={insert}
          onClose={() => setEmojiButton(undefined)}
        />
      )}
    </>
  );
}

function fitHeight(input: HTMLTextAreaElement | null): void {
  if (!input || !hasLayout() || CSS.supports("field-sizing", "content")) return;
  input.style.height = "";
  if (input.value) input.style.height = `${input.scrollHeight}px`;
}
