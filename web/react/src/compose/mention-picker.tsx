import { useEffect, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { scrollIntoView } from "../layout.js";
import type { MentionPickerProps } from "./props.js";

/** The members who match a mention that is being typed. */
export function MentionPicker({
  id,
  suggestions,
  active,
  onPick,
}: MentionPickerProps): ReactNode {
  const { strings, Avatar } = useConfig();
  useEffect(() => {
    scrollIntoView(document.getElementById(`${id}-${active}`));
  }, [id, active]);
  return (
    <div
      id={id}
      className="qr-mention-picker"
      role="listbox"
      tabIndex={0}
      aria-label={strings.suggestedMentions}
      // The input keeps the focus, and a phone its keyboard.
      onMouseDown={(event) => event.preventDefault()}
    >
      {suggestions.map((one, i) => {
        const { user, nickname, avatar } = one;
        const name = one.name || user;
        return (
          <div
            key={user}
            id={`${id}-${i}`}
            className="qr-row"
            role="option"
            aria-selected={i === active}
            onClick={() => onPick(one)}
          >
            <Avatar id={user} name={user ? name : "@"} url={avatar} />
            <bdi>{name}</bdi>
            <small dir="auto">
              {user
                ? [nickname, user].filter((s) => s && s !== name).join(" · ")
                : strings.mentionAllHint}
            </small>
          </div>
        );
      })}
    </div>
  );
}
