import type { ComponentProps, ReactNode } from "react";
import { Icon } from "../icon.js";

/** The input of a search. */
export function SearchField({
  label,
  value,
  onChange,
  onKeyDown,
}: {
  label: string;
  value: string;
  onChange: (text: string) => void;
  onKeyDown?: ComponentProps<"input">["onKeyDown"];
}): ReactNode {
  return (
    <label className="qr-search">
      <Icon name="search" />
      <input
        type="search"
        aria-label={label}
        placeholder={label}
        value={value}
        onChange={({ target }) => onChange(target.value)}
        onKeyDown={onKeyDown}
      />
    </label>
  );
}
