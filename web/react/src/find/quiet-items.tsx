import { Notify, communityOf, type Chat } from "@quorate/client";
import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { MenuItem } from "../dialog.js";
import { isMuted } from "../headless/chats.js";
import { isAnnouncements } from "../hooks/announcements.js";
import { useFeatures } from "../hooks/features.js";
import { useChatSettings } from "../hooks/find/chat-settings.js";
import { useSession } from "../hooks/provider.js";

/** Returns which of `QuietItems` a chat has. */
export function useQuietItems(conversation: string): {
  mute: boolean;
  archive: boolean;
} {
  const { mute, archive } = useFeatures(conversation);
  const own = !isAnnouncements(conversation);
  return {
    mute: own && mute,
    archive: own && archive && !communityOf(conversation),
  };
}

/** The menu items that mute and archive a chat. `children` are further items for muting. */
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
  const { mute, archive } = useQuietItems(chat.conversation);
  const muted = isMuted(chat);
  return (
    <>
      {mute && (
        <MenuItem
          icon={muted ? "bell" : "muted"}
          label={muted ? strings.unmute : strings.mute}
          onClick={() =>
            void setNotify(muted ? Notify.ALL : Notify.QUIET).catch(report)
          }
        />
      )}
      {mute && children}
      {archive && (
        <MenuItem
          icon="archive"
          label={chat.archived ? strings.unarchive : strings.archive}
          onClick={() => void setArchived(!chat.archived).catch(report)}
        />
      )}
    </>
  );
}
