import {
  useEffect,
  useId,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from "react";
import { useConfig } from "../config.js";
import { errorText } from "../error-text.js";
import { useName } from "../hooks/people.js";
import { nameOf } from "../hooks/people/contact.js";
import { useUserSuggestions } from "../hooks/people/suggestions.js";
import { IconButton } from "../icon.js";
import { scrollIntoView } from "../layout.js";
import type { UserPickerProps } from "./props.js";

/** Latin, Chinese and Arabic commas. */
const separator = /[,，、،]/;

export function UserPicker({
  label,
  value,
  onChange,
  exclude = [],
  autoFocus,
}: UserPickerProps): ReactNode {
  const { strings, Avatar } = useConfig();
  const id = useId();
  const input = useRef<HTMLInputElement>(null);
  const [text, setText] = useState("");
  const [moved, setMoved] = useState<number>();
  const query = text.trim();
  const { items, loading, error } = useUserSuggestions(query);
  const options = items
    .filter(({ user }) => !value.includes(user) && !exclude.includes(user))
    .map((person) => ({
      user: person.user,
      name: nameOf(person),
      detail: nameOf(person) === person.user ? "" : person.user,
      url: person.profile?.avatar,
    }));
  if (query && !options.some(({ user }) => user === query))
    options.push({
      user: query,
      name: query,
      detail: strings.useAsId,
      url: "",
    });
  const active = Math.min(moved ?? (query ? 0 : -1), options.length - 1);
  useEffect(() => {
    const scope = input.current?.getRootNode() as
      Document | ShadowRoot | undefined;
    scrollIntoView(scope?.getElementById?.(id + active) ?? null);
  }, [id, active]);

  const add = (users: string[], rest = "") => {
    const typed = users.map((user) => user.trim()).filter(Boolean);
    if (typed.length > 0) onChange([...new Set([...value, ...typed])]);
    setText(rest);
    setMoved(undefined);
  };
  const onKeyDown = (event: KeyboardEvent) => {
    const { key, nativeEvent } = event;
    if (nativeEvent.isComposing) return;
    if (key === "ArrowDown" || key === "ArrowUp")
      setMoved(Math.max(0, active + (key === "ArrowDown" ? 1 : -1)));
    else if (key === "Enter" && options[active]) add([options[active].user]);
    else if (key === "Backspace" && !text && !event.repeat)
      onChange(value.slice(0, -1));
    else return;
    event.preventDefault();
  };
  return (
    <div className="qr-field qr-user-picker">
      <label htmlFor={id}>{label}</label>
      <div className="qr-chosen-users" onClick={() => input.current?.focus()}>
        {value.map((user) => (
          <Chip
            key={user}
            user={user}
            onRemove={() => onChange(value.filter((other) => other !== user))}
          />
        ))}
        <input
          ref={input}
          id={id}
          role="combobox"
          aria-expanded={options.length > 0}
          aria-controls={`${id}list`}
          aria-autocomplete="list"
          aria-activedescendant={active < 0 ? undefined : id + active}
          placeholder={strings.nameOrId}
          autoComplete="off"
          autoCapitalize="none"
          autoFocus={autoFocus}
          value={text}
          onChange={({ target }) => {
            const parts = target.value.split(separator);
            add(parts.slice(0, -1), parts.at(-1));
          }}
          onKeyDown={onKeyDown}
          onBlur={({ target }) => {
            // In a form, a typed id counts without Enter. The beginning of somebody's name does not.
            if (
              target.form &&
              document.hasFocus() &&
              options[0]?.user === query
            )
              add([query]);
          }}
        />
      </div>
      <div
        className="qr-user-options"
        tabIndex={-1}
        // The input keeps the focus.
        onMouseDown={(event) => event.preventDefault()}
      >
        <div
          id={`${id}list`}
          role="listbox"
          aria-label={strings.suggestedUsers}
          hidden={options.length === 0}
        >
          {options.map(({ user, name, detail, url }, index) => (
            <div
              key={user}
              id={id + index}
              role="option"
              className="qr-row"
              aria-selected={index === active}
              onClick={() => add([user])}
            >
              <Avatar id={user} name={name} url={url} />
              <span className="qr-row-body">
                <b dir="auto">{name}</b>
                {detail && <small dir="auto">{detail}</small>}
              </span>
            </div>
          ))}
        </div>
        <p className="qr-hint" role="status">
          {error
            ? errorText(error, strings)
            : options.length === 0 && !loading && strings.findUsersHint}
        </p>
      </div>
    </div>
  );
}

function Chip({
  user,
  onRemove,
}: {
  user: string;
  onRemove: () => void;
}): ReactNode {
  const { strings } = useConfig();
  const name = useName(user);
  return (
    <span className="qr-chosen-user" title={user}>
      <span dir="auto">{name}</span>
      <IconButton
        icon="close"
        label={`${strings.remove} ${name}`}
        onClick={onRemove}
      />
    </span>
  );
}
