import { Online, type Chat, type Info, type Person } from "@quorate/client";
import type { ReactNode } from "react";
import { ChatAvatar } from "../chat-row/avatar.js";
import { useConfig } from "../config.js";
import { titleOf } from "../headless/chats.js";
import { isAnnouncements } from "../hooks/announcements.js";
import { nameOf } from "../hooks/people/contact.js";
import { groupProperties } from "../hooks/people/group-properties.js";
import { groupSummary } from "../people/group-card.js";
import { findMatches } from "../search-matches.js";

/** How much of a text is shown before its first match, and from there on, in characters. */
const [beforeMatch, fromMatch] = [20, 200];

/** The part of a text around its first match, with the matches marked. */
export function Highlight({
  text,
  query,
}: {
  text: string;
  query: string;
}): ReactNode {
  const matches = query ? findMatches(text, query) : [];
  let at = matches[0]?.start ?? 0;
  const before = [...text.slice(0, at)];
  const limit = at + [...text.slice(at)].slice(0, fromMatch).join("").length;
  const parts: ReactNode[] = [
    (before.length > beforeMatch ? "…" : "") +
      before.slice(-beforeMatch).join(""),
  ];
  for (const { start, end } of matches) {
    if (start >= limit) break;
    parts.push(
      text.slice(at, start),
      <mark key={start}>{text.slice(start, Math.min(end, limit))}</mark>,
    );
    at = end;
  }
  // The key replaces the whole element, because a page translator may have replaced its text nodes.
  return <span key={query + text}>{[...parts, text.slice(at, limit)]}</span>;
}

/** The avatar and the name of a chat, for the inside of a row. */
export function ChatLabel({
  chat,
  query,
}: {
  chat: Chat;
  query: string;
}): ReactNode {
  const { strings } = useConfig();
  return (
    <>
      <ChatAvatar chat={chat} />
      <span className="qr-row-body">
        <b dir="auto">
          <Highlight text={titleOf(chat, strings)} query={query} />
        </b>
        <small dir="auto">
          {chat.peer || chat.peerErased
            ? strings.directChat
            : chat.account || isAnnouncements(chat.conversation)
              ? strings.officialAccount
              : strings.memberCount(chat.memberCount)}
        </small>
      </span>
    </>
  );
}

/** The same for a group that the user may not have joined. Default of `detail`: its kind and size. */
export function GroupLabel({
  info,
  query = "",
  detail,
}: {
  info: Info;
  query?: string;
  detail?: string;
}): ReactNode {
  const { strings, Avatar } = useConfig();
  const name = info.name || strings.unnamedGroup;
  return (
    <>
      <Avatar
        id={info.id}
        name={name}
        url={groupProperties(info).avatar}
        group
      />
      <span className="qr-row-body">
        <b dir="auto">
          <Highlight text={name} query={query} />
        </b>
        <small dir="auto">{detail ?? groupSummary(info, strings)}</small>
      </span>
    </>
  );
}

/** The avatar, the name and the id of a person, for the inside of a row. */
export function PersonLabel({
  person,
  query,
}: {
  person: Person;
  query: string;
}): ReactNode {
  const { Avatar } = useConfig();
  const name = nameOf(person);
  return (
    <>
      <Avatar
        id={person.user}
        name={name}
        url={person.profile?.avatar}
        online={person.presence?.online === Online.YES}
      />
      <span className="qr-row-body">
        <b dir="auto">
          <Highlight text={name} query={query} />
        </b>
        {name !== person.user && <small dir="auto">{person.user}</small>}
      </span>
    </>
  );
}
