import type { Chat } from "@quorate/client";
import {
  hasUnread,
  isAnnouncements,
  isMuted,
  titleOf,
  useAppActions,
  useChatActions,
  useChatSettings,
  useFeatures,
  useSession,
  type IconName,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { AppItems } from "../ui/app-items.js";
import { Item } from "../ui/item.js";
import { Confirm, Sheet, useOverlay } from "../ui/sheet.js";

/** Something that the user can do with a chat in the list. */
export interface ChatCommand {
  icon: IconName;
  label: string;
  /** The side of the row at which a swipe shows it. */
  side?: "start" | "end";
  danger?: boolean;
  run: () => unknown;
}

/** Returns a chat's commands. Swipes, the long press and screen readers offer the same. */
export function useChatCommands(chat: Chat): ChatCommand[] {
  const { conversation, pinned, archived } = chat;
  const strings = useStrings();
  const { show } = useOverlay();
  const { report } = useSession();
  const features = useFeatures();
  const actions = useChatActions(conversation);
  const settings = useChatSettings(conversation);
  const unread = hasUnread(chat);
  const muted = isMuted(chat);
  const all: (ChatCommand | false)[] = [
    (unread || features.markUnread) && {
      icon: unread ? "checks" : "markUnread",
      label: unread ? strings.markRead : strings.markUnread,
      side: "start",
      run: unread ? actions.markRead : actions.markUnread,
    },
    features.pinChats && {
      icon: pinned ? "unpin" : "pin",
      label: pinned ? strings.unpin : strings.pin,
      side: "start",
      run: () => actions.setPinned(!pinned),
    },
    features.mute && {
      icon: muted ? "bell" : "muted",
      label: muted ? strings.unmute : strings.mute,
      side: "end",
      run: () => actions.setMuted(!muted),
    },
    features.archive && {
      icon: "archive",
      label: archived ? strings.unarchive : strings.archive,
      side: "end",
      run: () => settings.setArchived(!archived).catch(report),
    },
    features.deleteChats &&
      !isAnnouncements(conversation) && {
        icon: "trash",
        label: strings.deleteChat,
        side: "end",
        danger: true,
        run: () =>
          show(
            <Confirm
              question={strings.confirmDeleteChat(
                titleOf(chat, strings),
                !chat.peer,
              )}
              action={strings.deleteChat}
              onConfirm={actions.deleteChat}
            />,
          ),
      },
  ];
  return all.filter((one) => !!one);
}

/** What a long press on a chat offers. */
export function ChatMenu({ chat }: { chat: Chat }): ReactNode {
  const { close } = useOverlay();
  return (
    <Sheet title={titleOf(chat, useStrings())}>
      {useChatCommands(chat).map(({ icon, label, danger, run }) => (
        <Item
          key={label}
          {...{ icon, label, danger }}
          onPress={() => {
            close();
            run();
          }}
        />
      ))}
      <AppItems actions={useAppActions(chat.conversation, "chat")} />
    </Sheet>
  );
}
