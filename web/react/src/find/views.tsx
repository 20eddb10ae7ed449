import { useState, useSyncExternalStore, type ReactNode } from "react";
import { ChatList, type ChatListProps } from "../chat-list.js";
import { useConfig } from "../config.js";
import { Menu, MenuItem } from "../dialog.js";
import { Guard } from "../guard.js";
import { useFeatures } from "../hooks/features.js";
import { useMarkAllRead, type ReadScope } from "../hooks/find/chat-actions.js";
import { useFolders } from "../hooks/find/folders.js";
import { mentionCount } from "../hooks/find/inbox.js";
import { useSession } from "../hooks/provider.js";
import { IconButton } from "../icon.js";
import type { MessageTarget } from "../navigation.js";
import { Search } from "../search.js";
import { TabBadge, type SidebarView } from "../sidebar.js";

/** Returns the sidebar's views of chats, threads and mentions. */
export function useFindViews(
  selected: string,
  open: (conversation: string, at?: MessageTarget) => void,
  properties?: ChatListProps["properties"],
): SidebarView[] {
  const { strings, NewChat, ThreadList, MentionList } = useConfig();
  const on = useFeatures();
  const chats = (
    <FilteredChats
      selected={selected}
      onSelect={open}
      properties={properties}
    />
  );
  const views: (SidebarView | false)[] = [
    {
      key: "chats",
      icon: "chat",
      title: strings.chats,
      badge: <Count of="chats" />,
      actions: (
        <>
          <ListMenu scope="all" withFolders={on.folders} />
          {on.directory && <DirectoryButton onJoined={open} />}
          {on.newChat && <NewChat onCreated={open} />}
        </>
      ),
      content: on.search ? (
        <Search
          onSelect={(message) => open(message.conversation, message)}
          onSelectChat={open}
        >
          {chats}
        </Search>
      ) : (
        chats
      ),
    },
    on.threads && {
      key: "threads",
      icon: "threads",
      title: strings.threads,
      badge: <Count of="threads" />,
      actions: <ListMenu scope="threads" />,
      content: <ThreadList onSelect={open} />,
    },
    on.mentions && {
      key: "mentions",
      icon: "mentionList",
      title: strings.mentionList,
      badge: <Count of="mentions" />,
      actions: <ListMenu scope="all" />,
      content: <MentionList onSelect={open} />,
    },
  ];
  return views.filter((view) => !!view);
}

function Count({ of }: { of: "chats" | "threads" | "mentions" }): ReactNode {
  const { chats: list } = useSession();
  const count = useSyncExternalStore(list.subscribe, () =>
    of === "mentions"
      ? list.chats.reduce((sum, chat) => sum + mentionCount(chat), 0)
      : Number(list.totals?.[of === "chats" ? "loud" : "unreadThreads"] ?? 0),
  );
  return <TabBadge count={count} />;
}

function DirectoryButton({
  onJoined,
}: {
  onJoined: (conversation: string) => void;
}): ReactNode {
  const { strings, Directory } = useConfig();
  const [open, setOpen] = useState(false);
  return (
    <>
      <IconButton
        icon="directory"
        label={strings.directory}
        onClick={() => setOpen(true)}
      />
      {open && <Directory onJoined={onJoined} onClose={() => setOpen(false)} />}
    </>
  );
}

function ListMenu({
  scope,
  withFolders,
}: {
  scope: ReadScope;
  withFolders?: boolean;
}): ReactNode {
  const { strings, FolderEditor } = useConfig();
  const markAllRead = useMarkAllRead();
  const [editing, setEditing] = useState(false);
  return (
    <>
      <Menu icon="more" label={strings.listOptions}>
        <MenuItem
          icon="checks"
          label={
            scope === "all" ? strings.markAllRead : strings.markThreadsRead
          }
          onClick={() => void markAllRead(scope)}
        />
        {withFolders && (
          <MenuItem
            icon="folder"
            label={strings.folders}
            onClick={() => setEditing(true)}
          />
        )}
      </Menu>
      {editing && <FolderEditor onClose={() => setEditing(false)} />}
    </>
  );
}

/** The chat list, with a filter for each folder. */
function FilteredChats(props: ChatListProps): ReactNode {
  const { strings } = useConfig();
  const all = useFolders().folders;
  const folders = useFeatures().folders ? all : [];
  const [chosen, setChosen] = useState("");
  const folder = folders.includes(chosen) ? chosen : "";
  return (
    <>
      {folders.length > 0 && (
        <div className="qr-filters" role="group" aria-label={strings.folders}>
          {["", ...folders].map((name) => (
            <button
              key={name}
              type="button"
              className="qr-filter"
              aria-pressed={name === folder}
              onClick={() => setChosen(name)}
            >
              <bdi>{name || strings.filterAll}</bdi>
            </button>
          ))}
        </div>
      )}
      <Guard version={folder}>
        <ChatList {...props} folder={folder} />
      </Guard>
    </>
  );
}
