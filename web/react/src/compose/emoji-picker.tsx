import {
  memo,
  useContext,
  useMemo,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useEmojiPreferences } from "../hooks/compose/emoji.js";
import { LocaleContext } from "../hooks/provider.js";
import { useStable } from "../hooks/resource.js";
import { Icon } from "../icon.js";
import { isComposing } from "../keyboard.js";
import type * as Data from "./emoji-search.js";
import type { EmojiPickerProps } from "./props.js";
import { withTone } from "./skin-tone.js";

/** As in the style sheet. */
const columns = 8;
const groupIcons = ["😀", "👋", "🐻", "🍎", "🚗", "⚽", "💡", "🔣", "🏁"];

/** Lets the user find and choose an emoji. The names are a chunk of their own, which it gets as `data`. */
export function EmojiPicker({
  anchor,
  onPick,
  onClose,
  data,
}: EmojiPickerProps & { data: typeof Data }): ReactNode {
  const { byPlain, groups, searchEmoji } = data;
  const hand = byPlain.get("✋")!;
  const strings = useStrings();
  const { recent, tone, setTone, remember } = useEmojiPreferences();
  const [query, setQuery] = useState("");
  const [choosingTone, setChoosingTone] = useState(false);
  const input = useRef<HTMLInputElement>(null);
  const list = useRef<HTMLDivElement>(null);
  const searching = query.trim() !== "";
  const found = useMemo(
    () =>
      searching
        ? searchEmoji(query)
        : recent.flatMap((plain) => byPlain.get(plain) ?? []),
    [searching, query, recent, byPlain, searchEmoji],
  );
  const pick = useStable((emoji: Data.Emoji) => {
    remember(emoji.plain);
    onPick(withTone(emoji, tone));
    onClose();
  });
  const onSearchKey = (event: KeyboardEvent) => {
    if (isComposing(event)) return;
    if (event.key === "ArrowDown")
      list.current?.querySelector("button")?.focus();
    else if (event.key === "Enter" && searching && found[0]) pick(found[0]);
    // In a search field, Escape would only clear the text.
    else if (event.key === "Escape") onClose();
    else return;
    event.preventDefault();
  };
  const onListKey = (event: KeyboardEvent) => {
    if (event.key.startsWith("Arrow")) {
      event.preventDefault();
      const next = neighbour(event.target as HTMLElement, event.key);
      (next ?? (event.key === "ArrowUp" ? input.current : null))?.focus();
    } else if (/^\S$/.test(event.key) && !event.ctrlKey && !event.metaKey)
      input.current?.focus();
  };
  return (
    <Dialog
      label={strings.emoji}
      anchor={anchor}
      className="qr-emojis"
      onClose={onClose}
    >
      {/* A popup closes at any click, and has its own use for the arrows. */}
      <div
        onClick={(event) => event.stopPropagation()}
        onKeyDown={(event) => event.stopPropagation()}
      >
        <div className="qr-emojis-bar">
          <label className="qr-search">
            <Icon name="search" />
            <input
              ref={input}
              type="search"
              aria-label={strings.searchEmoji}
              placeholder={strings.searchEmoji}
              value={query}
              onChange={({ target }) => {
                setQuery(target.value);
                if (list.current) list.current.scrollTop = 0;
              }}
              onKeyDown={onSearchKey}
            />
          </label>
          <button
            type="button"
            aria-label={strings.skinTone}
            title={strings.skinTone}
            aria-expanded={choosingTone}
            onClick={() => setChoosingTone(!choosingTone)}
          >
            {withTone(hand, tone)}
          </button>
        </div>
        <div className="qr-emojis-bar qr-emojis-tabs">
          {choosingTone
            ? strings.skinTones.map((name, i) => (
                <button
                  key={name}
                  type="button"
                  aria-label={name}
                  title={name}
                  aria-pressed={i === tone}
                  onClick={() => {
                    setTone(i);
                    setChoosingTone(false);
                    input.current?.focus();
                  }}
                >
                  {withTone(hand, i)}
                </button>
              ))
            : strings.emojiGroups.map((name, i) => (
                <button
                  key={name}
                  type="button"
                  aria-label={name}
                  title={name}
                  disabled={searching}
                  onClick={() =>
                    show([...list.current!.children].at(i - groups.length)!)
                  }
                >
                  {groupIcons[i]}
                </button>
              ))}
        </div>
        <div ref={list} className="qr-emojis-list" onKeyDown={onListKey}>
          {found.length > 0 ? (
            <Section
              title={searching ? strings.results : strings.recentEmoji}
              emojis={found}
              tone={tone}
              onPick={pick}
            />
          ) : (
            searching && (
              <p className="qr-hint" role="status">
                {strings.noEmoji}
              </p>
            )
          )}
          {!searching &&
            groups.map((emojis, i) => (
              <Section
                key={i}
                title={strings.emojiGroups[i]!}
                emojis={emojis}
                tone={tone}
                onPick={pick}
              />
            ))}
        </div>
      </div>
    </Dialog>
  );
}

const Section = memo(function Section({
  title,
  emojis,
  tone,
  onPick,
}: {
  title: string;
  emojis: readonly Data.Emoji[];
  tone: number;
  onPick: (emoji: Data.Emoji) => void;
}): ReactNode {
  const locale = useContext(LocaleContext) ?? navigator.language;
  const language = /^zh\b/i.test(locale) ? "zh" : "en";
  const rows = Math.ceil(emojis.length / columns);
  return (
    <div role="group" aria-label={title}>
      <small aria-hidden>{title}</small>
      {/* The browser draws only the groups on screen, and needs the height of the others. */}
      <div style={{ aspectRatio: `${columns} / ${rows}` }}>
        {emojis.map((emoji, i) => (
          <button
            key={emoji.plain}
            type="button"
            tabIndex={i === 0 ? 0 : -1}
            aria-label={emoji[language]}
            title={emoji[language]}
            onClick={() => onPick(emoji)}
          >
            {withTone(emoji, tone)}
          </button>
        ))}
      </div>
    </div>
  );
});

function show(section: Element): void {
  section.parentElement!.scrollTop = (section as HTMLElement).offsetTop;
  section.querySelector("button")?.focus({ preventScroll: true });
}

/** Returns the button to which an arrow key leads, also in the next or the previous group. */
function neighbour(button: HTMLElement, key: string): HTMLElement | undefined {
  const buttonsOf = (section?: Element | null) => [
    ...(section?.querySelectorAll<HTMLElement>("button") ?? []),
  ];
  const lastRowOf = ({ length }: HTMLElement[]) =>
    Math.floor((length - 1) / columns) * columns;
  const section = button.closest("[role=group]");
  const own = buttonsOf(section);
  const before = buttonsOf(section?.previousElementSibling);
  const after = buttonsOf(section?.nextElementSibling);
  const at = own.indexOf(button);
  const column = at % columns;
  if (key === "ArrowUp")
    return (
      own[at - columns] ?? before[lastRowOf(before) + column] ?? before.at(-1)
    );
  if (key === "ArrowDown")
    return at < lastRowOf(own)
      ? (own[at + columns] ?? own.at(-1))
      : after[column];
  const rtl = getComputedStyle(button).direction === "rtl";
  return (key === "ArrowRight") !== rtl
    ? (own[at + 1] ?? after[0])
    : (own[at - 1] ?? before.at(-1));
}
