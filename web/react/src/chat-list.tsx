import {
  Notify,
  Online,
  Preset,
  type Chat,
  type Message,
} from "@quorate/client";
import { memo, useEffect, useMemo, useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { RefusedBar } from "./find/refused-bar.js";
import { UnreadMarks, unsentLabels } from "./find/unread-marks.js";
import { Guard } from "./guard.js";
import { isAnnouncements } from "./hooks/announcements.js";
import { useArchivedChats, useFolderChats } from "./hooks/find/folders.js";
import { mentionCount } from "./hooks/find/inbox.js";
import { useLatestTopic } from "./hooks/find/topics.js";
import { isMarkedUnread } from "./hooks/find/unread-mark.js";
import {
  useChats,
  useConnection,
  useDraft,
  usePerson,
  useUnsentWork,
  useUser,
  type UnsentWork,
} from "./hooks/index.js";
import type { Pages } from "./hooks/pages.js";
import { useStable } from "./hooks/resource.js";
import { Icon, IconButton } from "./icon.js";
import type { Strings } from "./locales/en.js";
import { directionOf, usePreview } from "./message/preview.js";
import { useEditorNote, useSender } from "./message/sender.js";
import { useNavigation } from "./navigation.js";
import { PagedList } from "./paged-list.js";
import type { ChatRowProps } from "./props.js";

/** The props of `ChatList`. */
export interface ChatListProps {
  /** The id of the open conversation. */
  selected?: string;
  onSelect: (conversation: string) => void;
  /** Shows only the chats in this folder. */
  folder?: string;
}

/** The user's chats, with previews, presence, unread counts and a menu. */
export function ChatList(props: ChatListProps): ReactNode {
  return props.folder ? (
    <FolderChats key={props.folder} {...props} />
  ) : (
    <AllChats {...props} />
  );
}

/** The chats outside the archive, and a button that switches to those inside. */
function AllChats(props: ChatListProps): ReactNode {
  const { strings } = useConfig();
  const { chats, current, more, loadMore } = useChats();
  const items = useMemo(() => chats.filter((chat) => !chat.archived), [chats]);
  const archive = useArchivedChats();
  const [inArchive, setInArchive] = useState(false);
  const hasArchive = archive.items.length > 0;
  if (inArchive && !hasArchive && !archive.loading) setInArchive(false);
  return (
    <>
      {hasArchive && (
        <button
          type="button"
          className="qr-menu-item qr-archive"
          aria-pressed={inArchive}
          onClick={() => setInArchive(!inArchive)}
        >
          <Icon name={inArchive ? "back" : "archive"} />
          <b>{strings.archived}</b>
          <UnreadMarks
            muted
            unread={archive.items.reduce(
              (sum, chat) => sum + Number(chat.unread),
              0,
            )}
            mentioned={archive.items.some(mentionCount)}
          />
        </button>
      )}
      <Rows
        key={`${inArchive}`}
        {...props}
        empty={hasArchive ? undefined : strings.noChats}
        pages={
          inArchive ? archive : { items, loading: !current, more, loadMore }
        }
      />
    </>
  );
}

function FolderChats(props: ChatListProps): ReactNode {
  const { strings } = useConfig();
  const pages = useFolderChats(props.folder!);
  return <Rows {...props} empty={strings.emptyFolder} pages={pages} />;
}

function Rows({
  selected,
  onSelect,
  empty,
  pages,
}: ChatListProps & {
  empty?: string;
  pages: Omit<Pages<Chat>, "reload">;
}): ReactNode {
  const { strings, ChatMenu } = useConfig();
  const { openChat } = useNavigation();
  const ended = useConnection().status === "ended";
  const select = useStable(onSelect);
  // The menu is not part of its row, which may scroll out or leave the folder meanwhile.
  const [menu, setMenu] = useState<OpenMenu>();
  const menuFor = menu?.chat.conversation;
  const onDeleted = useStable(
    (id?: string) => id === selected && openChat?.(""),
  );
  return (
    <>
      {!ended && <RefusedBar onSelect={select} />}
      <PagedList
        {...pages}
        label={strings.chats}
        loading={pages.loading && !ended}
        more={pages.more && !ended}
        empty={ended ? undefined : empty}
        keyOf={(chat) => chat.conversation}
      >
        {(chat) => (
          <Entry
            chat={chat}
            selected={chat.conversation === selected}
            onSelect={select}
            onMenu={setMenu}
          />
        )}
      </PagedList>
      {menu && (
        <Guard version={menu}>
          <ChatMenu
            key={menuFor}
            chat={
              pages.items.find((one) => one.conversation === menuFor) ??
              menu.chat
            }
            anchor={menu.anchor}
            onDeleted={() => onDeleted(menuFor)}
            onClose={() => setMenu(undefined)}
          />
        </Guard>
      )}
    </>
  );
}

interface OpenMenu {
  chat: Chat;
  anchor: HTMLElement;
}

/** A row with the button of its menu. A right click or a long press opens that too. */
const Entry = memo(function Entry({
  onMenu,
  ...row
}: ChatRowProps & { onMenu: (menu: OpenMenu) => void }): ReactNode {
  const { strings, ChatRow } = useConfig();
  const open = (anchor: Element | null) =>
    onMenu({ chat: row.chat, anchor: anchor as HTMLElement });
  return (
    <div
      className="qr-chat-entry"
      onContextMenu={(event) => {
        event.preventDefault();
        open(event.currentTarget.lastElementChild);
      }}
    >
      <ChatRow {...row} />
      <IconButton
        icon="more"
        className="qr-row-menu"
        label={strings.chatMenu}
        aria-haspopup="dialog"
        onClick={({ currentTarget }) => open(currentTarget)}
      />
    </div>
  );
});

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

type Titled = Pick<Chat, "conversation" | "title"> &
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

/** The avatar of a chat, with the peer's presence. */
export function ChatAvatar({
  chat,
}: {
  chat: Titled & Pick<Chat, "peer" | "avatar">;
}): ReactNode {
  const { strings, Avatar } = useConfig();
  const online = usePerson(chat.peer)?.presence?.online === Online.YES;
  return (
    <Avatar
      id={chat.peer || chat.account || chat.conversation}
      name={titleOf(chat, strings)}
      url={chat.avatar}
      group={!chat.peer && !chat.peerErased}
      online={online}
    />
  );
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

/** One row of the chat list. */
export const ChatRow = memo(function ChatRow({
  chat,
  selected,
  onSelect,
}: ChatRowProps): ReactNode {
  const { strings, formats } = useConfig();
  const { conversation, last } = chat;
  const work = useRowWork(conversation, selected);
  const unread = useBadge(chat, selected);
  // A draft in a thread or a topic does not hide a new message.
  const previewed =
    work &&
    (work.state !== "draft" ||
      (work.conversation === conversation && !work.thread) ||
      unread + chat.unreadTopics === 0);
  return (
    <button
      type="button"
      className="qr-row qr-chat-row"
      data-conversation={conversation}
      aria-current={selected}
      onClick={() => onSelect(conversation)}
    >
      <ChatAvatar chat={chat} />
      <span className="qr-row-body">
        <span className="qr-line">
          <b className="qr-chat-title" dir="auto">
            {titleOf(chat, strings)}
          </b>
          {(chat.account || isAnnouncements(conversation)) && (
            <Icon name="official" label={strings.officialAccount} />
          )}
          {isMuted(chat) && <Icon name="muted" label={strings.muted} />}
          {chat.notify === Notify.MENTIONS && (
            <Icon name="mentionList" label={strings.notifyMentions} />
          )}
          {chat.pinned && <Icon name="pin" label={strings.pinned} />}
          {chat.activeMillis > 0n && (
            <small>{formats.recent(chat.activeMillis)}</small>
          )}
        </span>
        <span className="qr-line">
          {previewed ? (
            <WorkPreview work={work} />
          ) : chat.unreadTopics > 0 ||
            (!last && chat.preset === Preset.COMMUNITY) ? (
            <CommunityPreview chat={chat} />
          ) : (
            <MessagePreview message={last} direct={!!chat.peer} />
          )}
          <UnreadMarks
            unsent={
              previewed && work.state === "draft" ? undefined : work?.state
            }
            unread={unread}
            mentioned={mentionCount(chat) > 0}
            threads={chat.unreadThreads}
            topics={chat.unreadTopics}
            marked={isMarkedUnread(chat)}
            muted={isQuiet(chat)}
          />
        </span>
      </span>
    </button>
  );
});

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

/** The state and the text of unsent work, as a row's preview. */
export function WorkPreview({
  work: { state, thread, text },
}: {
  work: UnsentWork;
}): ReactNode {
  const { strings } = useConfig();
  const label = strings[unsentLabels[state]];
  return (
    <Preview
      label={thread ? `${strings.thread} · ${label}` : label}
      danger={state !== "waiting"}
      text={text}
      dir={directionOf(text)}
    />
  );
}

/** Each text that changes has its own element, because a page translator replaces text nodes. */
function Preview({
  label,
  danger,
  text,
  dir,
}: {
  label: string;
  danger?: boolean;
  text: string;
  dir: string;
}): ReactNode {
  return (
    <span className="qr-preview" dir={dir}>
      {label && (
        <span>
          <bdi className={danger ? "qr-danger" : undefined}>{label}</bdi>
          {": "}
        </span>
      )}
      <span>{text}</span>
    </span>
  );
}

function MessagePreview({
  message,
  direct,
  topic,
}: {
  message?: Message;
  direct?: boolean;
  topic?: string;
}): ReactNode {
  const { strings } = useConfig();
  const user = useUser();
  const preview = usePreview(message, previewLength);
  const name = useSender(message);
  const sender =
    useEditorNote(message) ||
    (message?.from === user ? strings.you : direct ? "" : name);
  return (
    <Preview label={[topic, sender].filter(Boolean).join(" · ")} {...preview} />
  );
}

/** A chat's last message is never that of a topic. */
function CommunityPreview({ chat }: { chat: Chat }): ReactNode {
  const topic = useLatestTopic(chat.conversation);
  if (topic === undefined && !chat.last) return <span className="qr-preview" />;
  return topic?.last &&
    topic.last.timestampMillis >= (chat.last?.timestampMillis ?? 0n) ? (
    <MessagePreview
      message={topic.last}
      topic={`# ${topic.conversation!.name}`}
    />
  ) : (
    <MessagePreview message={chat.last} />
  );
}
