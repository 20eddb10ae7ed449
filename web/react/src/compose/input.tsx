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
import { useMentionSuggestions } from "../hooks/compose/mentions.js";
import type { ComposerState } from "../hooks/composer.js";
import { useStable } from "../hooks/resource.js";
import { IconButton } from "../icon.js";
import { isComposing } from "../keyboard.js";
import { focusedElement, hasLayout, isTouchScreen } from "../layout.js";
import { EmojiSuggestions, useEmojiSuggestions } from "./emoji-suggestions.js";
import { useTypingAnywhere } from "./typing-anywhere.js";

/** The text field of a composer, with the pickers for mentions and emoji. */
export function Input({
  composer,
  label,
  field,
  withEmoji,
  onFiles,
  onEditLast,
}: {
  composer: ComposerState;
  label: string;
  field: RefObject<HTMLTextAreaElement | null>;
  withEmoji: boolean;
  /** Without it, a paste is always text. */
  onFiles?: (files: File[]) => void;
  onEditLast: () => void;
}): ReactNode {
  const { strings, EmojiPicker, MentionPicker } = useConfig();
  const { text } = composer;
  const id = useId();
  /** It is 0 without the focus, which hides the suggestions. */
  const [caret, setCaret] = useState(0);
  const [emojiButton, setEmojiButton] = useState<HTMLElement>();
  const replace = (start: number, end: number, inserted: string) => {
    const input = field.current!;
    input.focus();
    input.setSelectionRange(start, end);
    // The command is deprecated, but every other way to change the text clears the browser's undo history.
    if (!document.execCommand?.("insertText", false, inserted)) {
      input.setRangeText(inserted, start, end, "end");
      composer.setText(input.value);
    }
    setCaret(input.selectionEnd);
  };
  const insert = useStable((inserted: string) => {
    const input = field.current;
    if (input && inserted)
      replace(input.selectionStart, input.selectionEnd, inserted);
  });
  const mentions = useMentionSuggestions(
    composer,
    caret,
    strings.mentionAllLabel,
    replace,
  );
  const emoji = useEmojiSuggestions(text, withEmoji ? caret : 0, replace);
  const picker = [mentions, emoji].find((one) => one.suggestions.length > 0);
  useLayoutEffect(() => fitHeight(field.current), [field, text]);
  // The field is inert until the emoji dialog has closed, and React drops an input event while it commits.
  const picked = useRef<string[]>([]);
  const pickEmoji = (one: string) => {
    const input = field.current!;
    input.focus();
    // An app's own picker need not be modal, and jsdom has no modal dialogs.
    const inert = focusedElement() !== input;
    if (!inert) insert(one);
    picked.current.push(inert ? one : "");
  };
  useLayoutEffect(() => {
    if (emojiButton || picked.current.length === 0) return;
    field.current?.focus();
    queueMicrotask(() => insert(picked.current.splice(0).join("")));
  }, [field, emojiButton, insert]);
  useTypingAnywhere(field, (data) =>
    onFiles && meansFiles(data)
      ? onFiles([...data.files])
      : insert(data.getData("text/plain")),
  );
  const pick = () =>
    picker === mentions
      ? mentions.pick(mentions.suggestions[mentions.active]!)
      : emoji.pick(emoji.suggestions[emoji.active]!);
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, shiftKey, altKey, ctrlKey, metaKey } = event;
    if (shiftKey || isComposing(event)) return;
    if (!picker) {
      if (key === "Enter" && !isTouchScreen()) composer.submit();
      else if (key === "ArrowUp" && !(text || altKey || ctrlKey || metaKey))
        onEditLast();
      else return;
    } else if (key === "Enter" || key === "Tab") pick();
    else if (key === "ArrowDown") picker.move(1);
    else if (key === "ArrowUp") picker.move(-1);
    else if (key === "Escape") picker.dismiss();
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
        aria-controls={picker && id}
        aria-activedescendant={picker && `${id}-${picker.active}`}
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
          if (!onFiles || !meansFiles(data)) return;
          event.preventDefault();
          onFiles([...data.files]);
        }}
      />
      {picker === mentions && (
        <MentionPicker
          id={id}
          suggestions={mentions.suggestions}
          active={mentions.active}
          onPick={mentions.pick}
        />
      )}
      {picker === emoji && <EmojiSuggestions id={id} {...emoji} />}
      {withEmoji && (
        <IconButton
          icon="react"
          label={strings.emoji}
          aria-haspopup="dialog"
          aria-expanded={!!emojiButton}
          onClick={({ currentTarget }) => setEmojiButton(currentTarget)}
        />
      )}
      {emojiButton && (
        <EmojiPicker
          anchor={emojiButton}
          onPick={pickEmoji}
          onClose={() => setEmojiButton(undefined)}
        />
      )}
    </>
  );
}

/** Office programs copy a picture along with a text. Browsers and file managers copy an address or a name along with a file. */
function meansFiles(data: DataTransfer): boolean {
  const files = [...data.files];
  const text = data.getData("text/plain").trim();
  const namesFile = (line: string) =>
    /^(https?|file|blob|data):\S+$/.test(line) ||
    files.some(({ name }) => line.endsWith(name));
  return (
    files.length > 0 &&
    (!text ||
      (!data.types.includes("text/rtf") &&
        text.split(/[\r\n]+/).every(namesFile)))
  );
}

function fitHeight(input: HTMLTextAreaElement | null): void {
  if (!input || !hasLayout() || CSS.supports("field-sizing", "content")) return;
  input.style.height = "";
  if (input.value) input.style.height = `${input.scrollHeight}px`;
}
