import type { Message } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { ChatAvatar, titleOf } from "./chat-list.js";
import { useConfig } from "./config.js";
import { useChat, useSearch } from "./hooks/index.js";
import { Icon } from "./icon.js";
import { onEscape } from "./keyboard.js";
import { previewOf } from "./message/preview.js";
import { SenderName } from "./message/sender.js";
import { PagedList } from "./paged-list.js";
import { findMatches, spellingsOf } from "./search-matches.js";

/** The props of `Search`. */
export interface SearchProps {
  /** Default: all of the user's conversations. */
  conversation?: string;
  /** Pass the message to a `ConversationView` as `at` to show it. */
  onSelect: (message: Message) => void;
  /** Shown in place of the results while the field is empty. */
  children?: ReactNode;
}

/** A field that searches messages, and its results. */
export function Search({
  conversation,
  onSelect,
  children,
}: SearchProps): ReactNode {
  const { strings } = useConfig();
  const [query, setQuery] = useState("");
  const hasTerms = spellingsOf(query).length > 0; // an opening quote alone has none
  const results = useSearch(hasTerms ? query : "", conversation);
  const label = conversation ? strings.searchChat : strings.search;
  return (
    <div
      className="qr-column"
      onKeyDown={onEscape(query ? () => setQuery("") : undefined)}
    >
      <label className="qr-search">
        <Icon name="search" />
        <input
          type="search"
          aria-label={label}
          placeholder={label}
          value={query}
          onChange={({ target }) => setQuery(target.value)}
        />
      </label>
      {hasTerms ? (
        <PagedList
          key={query}
          {...results}
          label={strings.results}
          empty={strings.noResults}
          keyOf={(message) => message.conversation + message.id}
        >
          {(message) => (
            <Result message={message} query={query} onSelect={onSelect} />
          )}
        </PagedList>
      ) : (
        children
      )}
    </div>
  );
}

function Result({
  message,
  query,
  onSelect,
}: { message: Message; query: string } & Pick<
  SearchProps,
  "onSelect"
>): ReactNode {
  const { strings, formats } = useConfig();
  const chat = useChat(message.conversation);
  return (
    <button
      type="button"
      className="qr-row qr-result"
      onClick={() => onSelect(message)}
    >
      {chat && <ChatAvatar chat={chat} />}
      <span className="qr-row-body">
        <span className="qr-line">
          <b dir="auto">{chat && titleOf(chat, strings)}</b>
          <small>{formats.recent(message.timestampMillis)}</small>
        </span>
        <span className="qr-snippet" dir="auto">
          {message.from && (
            <>
              <bdi>
                <SenderName message={message} />
              </bdi>
              :{" "}
            </>
          )}
          {snippet(previewOf(message, strings, Infinity), query)}
        </span>
      </span>
    </button>
  );
}

/** Returns the part of a text around its first match, with the matches marked. */
function snippet(text: string, query: string): ReactNode {
  const matches = findMatches(text, query);
  let at = matches[0]?.start ?? 0;
  const before = [...text.slice(0, at)];
  const limit = at + [...text.slice(at)].slice(0, 200).join("").length;
  const parts: ReactNode[] = [
    (before.length > 20 ? "…" : "") + before.slice(-20).join(""),
  ];
  for (const { start, end } of matches) {
    if (start >= limit) break;
    parts.push(
      text.slice(at, start),
      <mark key={start}>{text.slice(start, Math.min(end, limit))}</mark>,
    );
    at = end;
  }
  return [...parts, text.slice(at, limit)];
}
