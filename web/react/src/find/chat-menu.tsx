import { useState, type MouseEvent, type ReactNode } from "react";
import { ActionItems } from "../action-items.js";
import { useConfig } from "../config.js";
import { Confirm, Dialog, MenuItem } from "../dialog.js";
import { useAppActions } from "../headless/app-actions.js";
import { titleOf } from "../headless/chats.js";
import { isAnnouncements } from "../hooks/announcements.js";
import { useFeatures } from "../hooks/features.js";
import { useChatActions } from "../hooks/find/chat-actions.js";
import { hasUnread } from "../hooks/find/unread-mark.js";
import type { ChatMenuProps } from "./props.js";
import { QuietItems } from "./quiet-items.js";

/** The click on an item that leads to another dialog must not close the menu. */
const keepOpen = (event: MouseEvent) => event.stopPropagation();

/** The menu of a row in the chat list, and the dialogs that it leads to. */
export function ChatMenu({
  chat,
  anchor,
  onDeleted,
  onClose,
}: ChatMenuProps): ReactNode {
  const { strings, FolderEditor, NotificationDialog } = useConfig();
  const actions = useChatActions(chat.conversation);
  const on = useFeatures(chat.conversation);
  const added = useAppActions(chat.conversation, "chat");
  const [next, setNext] = useState<"notify" | "folders" | "clear" | "delete">();
  const title = titleOf(chat, strings);
  if (next === "notify")
    return (
      <NotificationDialog conversation={chat.conversation} onClose={onClose} />
    );
  if (next === "folders")
    return <FolderEditor conversation={chat.conversation} onClose={onClose} />;
  if (next === "clear")
    return (
      <Confirm
        action={strings.clearChat}
        question={strings.confirmClearChat(title)}
        onConfirm={() => void actions.clearHistory()}
        onClose={onClose}
      />
    );
  if (next === "delete")
    return (
      <Confirm
        action={strings.deleteChat}
        question={strings.confirmDeleteChat(title, !chat.peer)}
        onConfirm={() =>
          void actions.deleteChat().then((done) => done && onDeleted?.())
        }
        onClose={onClose}
      />
    );
  const own = !isAnnouncements(chat.conversation);
  const unread = hasUnread(chat);
  return (
    <Dialog label={title} anchor={anchor} onClose={onClose}>
      {on.pinChats && (
        <MenuItem
          icon="pin"
          label={chat.pinned ? strings.unpin : strings.pin}
          onClick={() => void actions.setPinned(!chat.pinned)}
        />
      )}
      <QuietItems chat={chat}>
        <div className="qr-menu-group" onClick={keepOpen}>
          <MenuItem
            icon="clock"
            label={strings.chatNotifications}
            onClick={() => setNext("notify")}
          />
        </div>
      </QuietItems>
      {on.markUnread && (
        <MenuItem
          icon={unread ? "checks" : "markUnread"}
          label={unread ? strings.markRead : strings.markUnread}
          onClick={() =>
            void (unread ? actions.markRead : actions.markUnread)()
          }
        />
      )}
      <ActionItems actions={added} />
      <div className="qr-menu-group" onClick={keepOpen}>
        {on.folders && (
          <MenuItem
            icon="folder"
            label={strings.folders}
            onClick={() => setNext("folders")}
          />
        )}
        {own && on.deleteChats && (
          <>
            <MenuItem
              icon="clearChat"
              label={strings.clearChat}
              onClick={() => setNext("clear")}
            />
            <MenuItem
              icon="trash"
              label={strings.deleteChat}
              danger
              onClick={() => setNext("delete")}
            />
          </>
        )}
      </div>
    </Dialog>
  );
}
