import type { Message } from "@quorate/client";
import { useRef, useState, type KeyboardEvent, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { SearchField } from "./find/search-field.js";
import { Guard } from "./guard.js";
import { isComposing, onEscape } from "./keyboard.js";

/** The props of `Search`. */
export interface SearchProps {
  /** Default: all of the user's conversations. */
  conversation?: string;
  /** Pass the message to a `ConversationView` as `at` to show it. */
  onSelect: (message: Message) => void;
  /** With it, a search in all conversations also finds chats and people. */
  onSelectChat?: (conversation: string) => void;
  /** Shown in place of the results while the field is empty. */
  children?: ReactNode;
}

/** A field that searches messages, chats and people, and its results. */
export function Search({ children, ...props }: SearchProps): ReactNode {
  const { strings, SearchResults } = useConfig();
  const [query, setQuery] = useState("");
  const below = useRef<HTMLDivElement>(null);
  const active = query.trim() !== "";
  /** The down arrow goes to the first row, and Enter opens the first result. */
  const enterList = (event: KeyboardEvent) => {
    const enter = event.key === "Enter" && active;
    if (isComposing(event) || (!enter && event.key !== "ArrowDown")) return;
    event.preventDefault();
    const row =
      below.current!.lastElementChild?.querySelector<HTMLElement>(".qr-row");
    if (enter) row?.click();
    else row?.focus();
  };
  return (
    <div
      className="qr-column"
      onKeyDown={onEscape(query ? () => setQuery("") : undefined)}
    >
      <SearchField
        label={
          props.conversation
            ? strings.searchChat
            : props.onSelectChat
              ? strings.searchEverything
              : strings.search
        }
        value={query}
        onChange={setQuery}
        onKeyDown={enterList}
      />
      <div ref={below} className="qr-column">
        <div className="qr-column" data-covered={active || undefined}>
          <Guard>{children}</Guard>
        </div>
        {active && (
          <div className="qr-column">
            <Guard version={query}>
              <SearchResults {...props} query={query} />
            </Guard>
          </div>
        )}
      </div>
    </div>
  );
}
