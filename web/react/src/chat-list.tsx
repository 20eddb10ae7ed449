import type { Chat } from "@quorate/client";
import { memo, useMemo, useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { RefusedBar } from "./find/refused-bar.js";
import { UnreadMarks } from "./find/unread-marks.js";
import { Guard } from "./guard.js";
import { useFeatures } from "./hooks/features.js";
import {
  useFilteredChats,
  type ChatProperties,
} from "./hooks/find/filtered-chats.js";
import { useArchivedChats, useFolderChats } from "./hooks/find/folders.js";
import { mentionCount } from "./hooks/find/inbox.js";
import { useChats, useConnection } from "./hooks/index.js";
import type { Pages } from "./hooks/pages.js";
import { useStable } from "./hooks/resource.js";
import { Icon, IconButton } from "./icon.js";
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
  /** Shows only the chats with these properties, such as `{ status: "open" }`. The app setting `chats.properties` must name them. */
  properties?: ChatProperties;
}

/** The user's chats, with previews, presence, unread counts and a menu. */
export function ChatList(props: ChatListProps): ReactNode {
  if (props.properties) return <MatchingChats {...props} />;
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

function MatchingChats(props: ChatListProps): ReactNode {
  const { strings } = useConfig();
  const { folder, properties } = props;
  const pages = useFilteredChats(properties!);
  const items = folder
    ? pages.items.filter((chat) => chat.folders.includes(folder))
    : pages.items;
  return (
    <Rows {...props} empty={strings.noChats} pages={{ ...pages, items }} />
  );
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
  const { strings, actions, ChatRow } = useConfig();
  const { pinChats, mute, archive, markUnread, folders, deleteChats } =
    useFeatures();
  if (
    ![
      pinChats,
      mute,
      archive,
      markUnread,
      folders,
      deleteChats,
      actions?.chat,
    ].some(Boolean)
  )
    return (
      <div className="qr-chat-entry">
        <ChatRow {...row} />
      </div>
    );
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
