import { useEffect, useRef, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { scrollIntoView } from "../layout.js";
import type { MentionPickerProps } from "./props.js";

/** The members who match a mention that is being typed. */
export function MentionPicker(props: MentionPickerProps): ReactNode {
  const { strings, Avatar } = useConfig();
  return (
    <SuggestionList {...props} label={strings.suggestedMentions}>
      {({ user, nickname, avatar, name: given }) => {
        const name = given || user;
        return (
          <>
            <Avatar id={user} name={user ? name : "@"} url={avatar} />
            <bdi>{name}</bdi>
            <small dir="auto">
              {user
                ? [nickname, user].filter((s) => s && s !== name).join(" · ")
                : strings.mentionAllHint}
            </small>
          </>
        );
      }}
    </SuggestionList>
  );
}

/** A list box above the composer, which keeps the focus and handles the keys. */
export function SuggestionList<T>({
  id,
  label,
  suggestions,
  active,
  onPick,
  children,
}: {
  id: string;
  label: string;
  suggestions: readonly T[];
  active: number;
  onPick: (suggestion: T) => void;
  children: (suggestion: T) => ReactNode;
}): ReactNode {
  const list = useRef<HTMLDivElement>(null);
  useEffect(() => {
    scrollIntoView(list.current!.querySelector("[aria-selected=true]"));
  }, [id, active]);
  return (
    <div
      ref={list}
      id={id}
      className="qr-mention-picker"
      role="listbox"
      tabIndex={0}
      aria-label={label}
      // The input keeps the focus, and a phone its keyboard.
      onMouseDown={(event) => event.preventDefault()}
    >
      {suggestions.map((one, i) => (
        <div
          key={i}
          id={`${id}-${i}`}
          className="qr-row"
          role="option"
          aria-selected={i === active}
          onClick={() => onPick(one)}
        >
          {children(one)}
        </div>
      ))}
    </div>
  );
}
