import { Notify, Online, type Chat } from "@quorate/client";
import { memo, useEffect, useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import {
  useChats,
  useConnection,
  useDraft,
  usePerson,
  useUser,
} from "./hooks/index.js";
import { useStable } from "./hooks/resource.js";
import { Icon } from "./icon.js";
import type { Strings } from "./locales/en.js";
import { previewOf } from "./message/preview.js";
import { useEditorNote, useSender } from "./message/sender.js";
import { PagedList } from "./paged-list.js";
import type { ChatRowProps } from "./props.js";

/** The props of `ChatList`. */
export interface ChatListProps {
  /** The id of the open conversation. */
  selected?: string;
  onSelect: (conversation: string) => void;
}

/** The user's chats, with previews, presence and unread counts. */
export function ChatList({ selected, onSelect }: ChatListProps): ReactNode {
  const { strings, ChatRow } = useConfig();
  const { chats, current, more, loadMore } = useChats();
  const ended = useConnection().status === "ended";
  const select = useStable(onSelect);
  return (
    <PagedList
      label={strings.chats}
      items={chats}
      loading={!current && !ended}
      more={more && !ended}
      loadMore={loadMore}
      empty={ended ? undefined : strings.noChats}
      keyOf={(chat) => chat.conversation}
    >
      {(chat) => (
        <ChatRow
          chat={chat}
          selected={chat.conversation === selected}
          onSelect={select}
        />
      )}
    </PagedList>
  );
}

/** Reports whether the user has turned a chat's notifications off. */
export function isMuted({ notify }: Pick<Chat, "notify">): boolean {
  return notify === Notify.QUIET || notify === Notify.NOTHING;
}

/** Returns a chat's title. The cluster gives a group without a name its id as the title. */
export function titleOf(
  { conversation, title }: Pick<Chat, "conversation" | "title">,
  strings: Strings,
): string {
  return title === conversation && /^[0-9a-f]{24,}$/.test(title)
    ? strings.unnamedGroup
    : title;
}

/** The avatar of a chat, with the peer's presence. */
export function ChatAvatar({
  chat,
}: {
  chat: Pick<Chat, "conversation" | "peer" | "title" | "avatar">;
}): ReactNode {
  const { strings, Avatar } = useConfig();
  const online = usePerson(chat.peer)?.presence?.online === Online.YES;
  return (
    <Avatar
      id={chat.peer || chat.conversation}
      name={titleOf(chat, strings)}
      url={chat.avatar}
      group={!chat.peer}
      online={online}
    />
  );
}

/** Longer than the pause between the message list's reports of what was read. */
const badgeDelayMillis = 2000;
/** More than fits into a row. The browser also lays out the part that it cuts off. */
const previewLength = 120;

/** Returns the unread count to show. In the open chat it appears only once the user has stopped reading along. */
function useBadge({ unread, readSeq }: Chat, selected: boolean): number {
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
  const user = useUser();
  const draft = useDraft(conversation).text.trim();
  const name = useSender(last);
  const sender =
    useEditorNote(last) ||
    (last?.from === user ? strings.you : !chat.peer && name);
  const unread = useBadge(chat, selected);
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
          {isMuted(chat) && <Icon name="muted" label={strings.muted} />}
          {chat.pinned && <Icon name="pin" label={strings.pinned} />}
          {chat.activeMillis > 0n && (
            <small>{formats.recent(chat.activeMillis)}</small>
          )}
        </span>
        <span className="qr-line">
          <span className="qr-preview" dir="auto">
            {draft && !selected ? (
              <>
                <bdi className="qr-danger">{strings.draft}</bdi>:{" "}
                {draft.slice(0, previewLength)}
              </>
            ) : (
              <>
                {sender && (
                  <>
                    <bdi>{sender}</bdi>:{" "}
                  </>
                )}
                {last
                  ? previewOf(last, strings, previewLength)
                  : strings.noMessages}
              </>
            )}
          </span>
          {chat.mentions.length > 0 && (
            <span
              className="qr-mention"
              role="img"
              aria-label={strings.mentioned}
            >
              @
            </span>
          )}
          {unread > 0 && (
            <span
              className="qr-badge"
              data-muted={isMuted(chat) || undefined}
              role="img"
              aria-label={strings.unread(unread)}
            >
              {unread > 999 ? "999+" : unread}
            </span>
          )}
        </span>
      </span>
    </button>
  );
});
