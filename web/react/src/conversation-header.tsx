import { Join, Kind, Role, communityOf, type Chat } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { ChatAvatar, titleOf } from "./chat-list.js";
import { useConfig } from "./config.js";
import { Menu, MenuItem } from "./dialog.js";
import { QuietItems } from "./find/quiet-items.js";
import { isAnnouncements } from "./hooks/announcements.js";
import { useChatFields } from "./hooks/chats.js";
import { useConnection, useName, usePerson, useTyping } from "./hooks/index.js";
import { useRights } from "./hooks/people/rights.js";
import { useSession } from "./hooks/provider.js";
import { IconButton } from "./icon.js";
import { useNavigation } from "./navigation.js";
import { JoinRequestCount } from "./people/badges.js";
import { GroupBars } from "./people/group-bars.js";
import { presenceText } from "./people/presence.js";
import type { ConversationHeaderProps } from "./props.js";

const shownFields = [
  "conversation",
  "peer",
  "title",
  "peerErased",
  "avatar",
  "pinned",
  "notify",
  "archived",
  "account",
  "memberCount",
] as const;

/** A conversation's title, who is typing or online, and its menu. */
export function ConversationHeader({
  conversation,
  onBack,
  onSearch,
  onMembers,
}: ConversationHeaderProps): ReactNode {
  const { CallButtons, NotificationDialog, strings } = useConfig();
  const [muting, setMuting] = useState(false);
  const { outbox, report } = useSession();
  const chat = useChatFields(conversation, shownFields);
  const rights = useRights(conversation);
  const { openProfile } = useNavigation();
  const showPeer = chat?.peer && openProfile && (() => openProfile(chat.peer));
  const subtitle = useSubtitle(conversation, chat);
  const conversations = [conversation];
  return (
    <>
      <div className="qr-header">
        {onBack && (
          <IconButton
            icon="back"
            className="qr-back"
            label={strings.back}
            onClick={onBack}
          />
        )}
        {showPeer ? (
          <button
            type="button"
            className="qr-header-profile"
            aria-label={strings.profile}
            title={strings.profile}
            onClick={showPeer}
          >
            <ChatAvatar chat={chat} />
          </button>
        ) : (
          chat && <ChatAvatar chat={chat} />
        )}
        <div className="qr-row-body">
          <h2 className="qr-title" dir="auto">
            {/* Rooms are not in the chat list. */}
            {chat ? titleOf(chat, strings) : chat === null && rights.info?.name}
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
        {onMembers &&
          (chat
            ? !chat.peer &&
              !chat.peerErased &&
              !chat.account &&
              !isAnnouncements(conversation)
            : chat === null && rights.role !== Role.UNSPECIFIED) && (
            <span className="qr-with-badge">
              <IconButton
                icon="members"
                label={
                  rights.info?.kind === Kind.ROOM
                    ? strings.roomDetails
                    : strings.members
                }
                onClick={onMembers}
              />
              {rights.may("approve") &&
                rights.info?.policy?.join === Join.APPROVAL && (
                  <JoinRequestCount conversation={conversation} />
                )}
            </span>
          )}
        {chat && (
          <Menu icon="more" label={strings.chatOptions}>
            {showPeer && (
              <MenuItem
                icon="person"
                label={strings.viewProfile}
                onClick={showPeer}
              />
            )}
            {!communityOf(conversation) && (
              <MenuItem
                icon="pin"
                label={chat.pinned ? strings.unpin : strings.pin}
                onClick={() =>
                  void outbox
                    .call("setChats", { conversations, pinned: !chat.pinned })
                    .catch(report)
                }
              />
            )}
            <QuietItems chat={chat}>
              <MenuItem
                icon="clock"
                label={strings.chatNotifications}
                onClick={() => setMuting(true)}
              />
            </QuietItems>
          </Menu>
        )}
      </div>
      {muting && (
        <NotificationDialog
          conversation={conversation}
          onClose={() => setMuting(false)}
        />
      )}
      <GroupBars conversation={conversation} />
    </>
  );
}

function useSubtitle(
  conversation: string,
  chat?: Pick<Chat, "peer" | "peerErased" | "memberCount" | "account"> | null,
): string {
  const { strings, formats } = useConfig();
  const { status } = useConnection();
  const typists = useTyping(conversation);
  const typist = useName(typists[0]);
  const presence = usePerson(chat?.peer)?.presence;
  const community = communityOf(conversation);
  const parent = useChatFields(community ?? "", shownFields);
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
