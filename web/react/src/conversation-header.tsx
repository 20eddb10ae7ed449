import { Notify, Online, type Chat } from "@quorate/client";
import type { ReactNode } from "react";
import { ChatAvatar, isMuted, titleOf } from "./chat-list.js";
import { useConfig } from "./config.js";
import { Menu, MenuItem } from "./dialog.js";
import { useChatFields } from "./hooks/chats.js";
import {
  useConnection,
  useConversationInfo,
  useName,
  usePerson,
  useTyping,
} from "./hooks/index.js";
import { useSession } from "./hooks/provider.js";
import { IconButton } from "./icon.js";
import type { ConversationHeaderProps } from "./props.js";

const shownFields = [
  "conversation",
  "peer",
  "title",
  "avatar",
  "pinned",
  "notify",
  "memberCount",
] as const;

/** A conversation's title, who is typing or online, and its menu. */
export function ConversationHeader({
  conversation,
  onBack,
  onSearch,
  onMembers,
}: ConversationHeaderProps): ReactNode {
  const { CallButtons, strings } = useConfig();
  const { client, report } = useSession();
  const chat = useChatFields(conversation, shownFields);
  const subtitle = useSubtitle(conversation, chat);
  const conversations = [conversation];
  return (
    <div className="qr-header">
      {onBack && (
        <IconButton
          icon="back"
          className="qr-back"
          label={strings.back}
          onClick={onBack}
        />
      )}
      {chat && <ChatAvatar chat={chat} />}
      <div className="qr-row-body">
        <h2 className="qr-title" dir="auto">
          {chat === null ? (
            <UnlistedName conversation={conversation} />
          ) : (
            chat && titleOf(chat, strings)
          )}
        </h2>
        <small className="qr-subtitle" dir="auto">
          {subtitle}
        </small>
      </div>
      <CallButtons conversation={conversation} />
      {onSearch && (
        <IconButton
          icon="search"
          label={strings.searchChat}
          onClick={onSearch}
        />
      )}
      {onMembers && chat && !chat.peer && (
        <IconButton
          icon="members"
          label={strings.members}
          onClick={onMembers}
        />
      )}
      {chat && (
        <Menu icon="more" label={strings.chatOptions}>
          <MenuItem
            icon="pin"
            label={chat.pinned ? strings.unpin : strings.pin}
            onClick={() =>
              void client
                .call("setChats", { conversations, pinned: !chat.pinned })
                .catch(report)
            }
          />
          <MenuItem
            icon={isMuted(chat) ? "bell" : "muted"}
            label={isMuted(chat) ? strings.unmute : strings.mute}
            onClick={() =>
              void client
                .call("setNotify", {
                  conversations,
                  notify: isMuted(chat) ? Notify.ALL : Notify.QUIET,
                })
                .catch(report)
            }
          />
        </Menu>
      )}
    </div>
  );
}

/** Rooms and topics are not in the chat list. */
function UnlistedName({ conversation }: { conversation: string }): ReactNode {
  return useConversationInfo(conversation).info?.name;
}

function useSubtitle(
  conversation: string,
  chat?: Pick<Chat, "peer" | "memberCount"> | null,
): string {
  const { strings, formats } = useConfig();
  const { status } = useConnection();
  const typists = useTyping(conversation);
  const typist = useName(typists[0]);
  const presence = usePerson(chat?.peer)?.presence;
  if (status !== "connected")
    return status === "connecting" ? strings.connecting : "";
  if (typist) return strings.typing(typist, typists.length - 1);
  if (!chat?.peer) return chat ? strings.memberCount(chat.memberCount) : "";
  if (!presence?.online) return "";
  if (presence.online === Online.YES) return strings.online;
  return presence.seenMillis
    ? strings.lastSeen(formats.recent(presence.seenMillis))
    : strings.offline;
}
