import { Notify, communityOf, type Chat } from "@quorate/client";
import type { ReactNode } from "react";
import { isMuted } from "../chat-list.js";
import { useStrings } from "../config.js";
import { MenuItem } from "../dialog.js";
import { isAnnouncements } from "../hooks/announcements.js";
import { useChatSettings } from "../hooks/find/chat-settings.js";
import { useSession } from "../hooks/provider.js";

/** The menu items that mute and archive a chat. `children` come between them. */
export function QuietItems({
  chat,
  children,
}: {
  chat: Pick<Chat, "conversation" | "notify" | "archived">;
  children: ReactNode;
}): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const { setNotify, setArchived } = useChatSettings(chat.conversation);
  if (isAnnouncements(chat.conversation)) return null;
  const muted = isMuted(chat);
  return (
    <>
      <MenuItem
        icon={muted ? "bell" : "muted"}
        label={muted ? strings.unmute : strings.mute}
        onClick={() =>
          void setNotify(muted ? Notify.ALL : Notify.QUIET).catch(report)
        }
      />
      {children}
      {!communityOf(chat.conversation) && (
        <MenuItem
          icon="archive"
          label={chat.archived ? strings.unarchive : strings.archive}
          onClick={() => void setArchived(!chat.archived).catch(report)}
        />
      )}
    </>
  );
}
