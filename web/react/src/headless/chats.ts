import { Notify, communityOf, type Chat, type Message } from "@quorate/client";
import { useEffect, useState } from "react";
import { isAnnouncements } from "../hooks/announcements.js";
import { useChatFields } from "../hooks/chats.js";
import { useDraft } from "../hooks/composer.js";
import { useConnection } from "../hooks/connection.js";
import { mentionCount } from "../hooks/find/inbox.js";
import { isMarkedUnread } from "../hooks/find/unread-mark.js";
import { useName, usePerson } from "../hooks/people.js";
import { useUser } from "../hooks/provider.js";
import { useTyping } from "../hooks/typing.js";
import type { UnsentWork } from "../hooks/unsent-work-list.js";
import { useUnsentWork } from "../hooks/unsent-work.js";
import type { Strings } from "../locales/en.js";
import { presenceText } from "../people/presence.js";
import { readCustom } from "./message-types.js";
import { directionOf, usePreview } from "./preview.js";
import { useEditorNote, useSender } from "./sender.js";
import { useKit } from "./settings.js";

/** Reports whether the user has turned a chat's notifications off. */
export function isMuted({ notify }: Pick<Chat, "notify">): boolean {
  return notify === Notify.QUIET || notify === Notify.NOTHING;
}

/** Reports whether a chat's ordinary messages notify nobody. Unless it is muted, mentions and calls still do. */
export function isQuiet(
  chat: Pick<Chat, "notify"> & { archived?: boolean },
): boolean {
  return isMuted(chat) || chat.notify === Notify.MENTIONS || !!chat.archived;
}

/** The fields of a chat from which its title follows. */
export type Titled = Pick<Chat, "conversation" | "title"> &
  Partial<Pick<Chat, "peerErased" | "account">>;

/** Returns a chat's title. The cluster gives a group without a name its id as the title. */
export function titleOf(
  { conversation, title, peerErased, account }: Titled,
  strings: Strings,
): string {
  if (peerErased) return strings.noticeErased ?? title;
  if (account && account !== conversation)
    return strings.privateTitle?.(title) ?? title;
  // An app may have given it another name.
  if (isAnnouncements(conversation) && title === "Announcements")
    return strings.announcements ?? title;
  return title === conversation && /^[0-9a-f]{24,}$/.test(title)
    ? strings.unnamedGroup
    : title;
}

/** Longer than the pause between the message list's reports of what was read. */
const badgeDelayMillis = 2000;
/** More than fits into a row. The browser also lays out the part that it cuts off. */
const previewLength = 120;

/** Returns the unread count to show. In the open chat it appears only once the user has stopped reading along. */
export function useBadge(
  { unread, readSeq }: Pick<Chat, "unread" | "readSeq">,
  selected: boolean,
): number {
  const [stalled, setStalled] = useState(false);
  const behind = unread > 0n;
  useEffect(() => {
    if (!behind || !selected) return setStalled(behind);
    const timer = setTimeout(() => setStalled(true), badgeDelayMillis);
    return () => clearTimeout(timer);
  }, [behind, selected, readSeq]);
  return selected && !stalled ? 0 : Number(unread);
}

/** Returns the unsent work to show in a row. The open chat's row leaves out what the user is typing or has just sent. */
function useRowWork(
  conversation: string,
  selected: boolean,
): UnsentWork | undefined {
  const text = useDraft(conversation).text.trim().slice(0, previewLength);
  const work = useUnsentWork(conversation);
  const connected = useConnection().status === "connected";
  if (work?.state === "refused") return work;
  if (work?.state === "waiting")
    return selected && connected ? undefined : work;
  if (selected) return work?.thread ? work : undefined;
  return text ? { conversation, thread: "", state: "draft", text } : work;
}

/** What a row of the chat list shows besides its title and its last message. */
export interface ChatRowState {
  /** Unsent work to show in place of the last message. */
  work?: UnsentWork;
  /** The row's badges. `threads` and `topics` count those with unread messages. */
  marks: {
    unread: number;
    mentioned: boolean;
    threads: number;
    topics: number;
    /** The user has marked it as unread. */
    marked: boolean;
    muted: boolean;
    unsent?: UnsentWork["state"];
  };
}

/** Follows the state of a row in the chat list. `selected` says that its chat is open. */
export function useChatRow(chat: Chat, selected: boolean): ChatRowState {
  const work = useRowWork(chat.conversation, selected);
  const unread = useBadge(chat, selected);
  // A draft in a thread or a topic does not hide a new message.
  const previewed =
    work &&
    (work.state !== "draft" ||
      (work.conversation === chat.conversation && !work.thread) ||
      unread + chat.unreadTopics === 0);
  return {
    work: previewed ? work : undefined,
    marks: {
      unsent: previewed && work.state === "draft" ? undefined : work?.state,
      unread,
      mentioned: mentionCount(chat) > 0,
      threads: chat.unreadThreads,
      topics: chat.unreadTopics,
      marked: isMarkedUnread(chat),
      muted: isQuiet(chat),
    },
  };
}

/** The second line of a row, which reads "label: text". */
export interface PreviewLine {
  label: string;
  /** Whether the label warns. */
  danger?: boolean;
  text: string;
  dir: string;
}

/** The keys of the texts for the states of unsent work. */
export const unsentLabels = {
  refused: "unsentRefused",
  waiting: "unsentWaiting",
  draft: "draft",
} as const;

/** Describes unsent work in a row. */
export function useWorkLine({
  state,
  thread,
  text,
  custom,
}: UnsentWork): PreviewLine {
  const { strings, messageTypes, locale } = useKit();
  const label = strings[unsentLabels[state]];
  const shown = custom
    ? (readCustom(custom, messageTypes, locale)?.summary ??
      (text || strings.unsupported))
    : text;
  return {
    label: thread ? `${strings.thread} · ${label}` : label,
    danger: state !== "waiting",
    text: shown.slice(0, previewLength),
    dir: directionOf(shown),
  };
}

/** Describes a chat's last message in a row. A direct chat does not name the other user. */
export function useMessageLine(
  message?: Message,
  direct?: boolean,
): PreviewLine {
  const { strings } = useKit();
  const user = useUser();
  const name = useSender(message);
  return {
    ...usePreview(message, previewLength),
    label:
      useEditorNote(message) ||
      (message?.from === user ? strings.you : direct ? "" : name),
  };
}

const titleFields = ["conversation", "title", "peerErased", "account"] as const;

/** Returns the line below a conversation's title: who is typing or online, or the number of members. */
export function useSubtitle(
  conversation: string,
  chat?: Pick<Chat, "peer" | "peerErased" | "memberCount" | "account"> | null,
): string {
  const { strings, formats } = useKit();
  const { status } = useConnection();
  const typists = useTyping(conversation);
  const typist = useName(typists[0]);
  const presence = usePerson(chat?.peer)?.presence;
  const community = communityOf(conversation);
  const parent = useChatFields(community ?? "", titleFields);
  if (status !== "connected")
    return status === "connecting" ? strings.connecting : "";
  if (typist) return strings.typing(typist, typists.length - 1);
  if (community) return parent ? titleOf(parent, strings) : "";
  if (chat?.peerErased || isAnnouncements(conversation)) return "";
  if (chat?.account)
    return chat.account === conversation
      ? strings.officialAccount
      : strings.privateAccountChat;
  if (!chat?.peer) return chat ? strings.memberCount(chat.memberCount) : "";
  return presenceText(presence, strings, formats);
}
