import { Join, Kind, Role, communityOf, type Chat } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { ActionItems } from "../action-items.js";
import { ChatAvatar } from "../chat-row/avatar.js";
import { useConfig, useStrings } from "../config.js";
import { Menu, MenuItem } from "../dialog.js";
import { QuietItems, useQuietItems } from "../find/quiet-items.js";
import { frameContext } from "../frame-context.js";
import { useAppActions } from "../headless/app-actions.js";
import { titleOf, useSubtitle } from "../headless/chats.js";
import { isAnnouncements } from "../hooks/announcements.js";
import { useChatFields } from "../hooks/chats.js";
import { useFeatures } from "../hooks/features.js";
import { useRights } from "../hooks/people/rights.js";
import { useSession } from "../hooks/provider.js";
import { IconButton } from "../icon.js";
import { useNavigation } from "../navigation.js";
import { JoinRequestCount } from "../people/badges.js";
import { GroupBars } from "../people/group-bars.js";
import type { ConversationHeaderProps, FrameProps } from "../props.js";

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

interface HeaderState extends ConversationHeaderProps {
  /** Undefined while it loads, and null for a room. */
  chat?: Pick<Chat, (typeof shownFields)[number]> | null;
  /** Opens the profile of a direct chat's other user. */
  showPeer?: () => void;
}

const [Provider, useHeader] = frameContext<HeaderState>("HeaderFrame");

/** A conversation's title, who is typing or online, and its buttons. Its children are further buttons. */
export function ConversationHeader({
  children,
  ...props
}: ConversationHeaderProps): ReactNode {
  const { CallButtons } = useConfig();
  return (
    <HeaderFrame {...props}>
      <HeaderBack />
      <HeaderAvatar />
      <HeaderTitle />
      {children}
      <CallButtons conversation={props.conversation} />
      <HeaderSearch />
      <HeaderMembers />
      <HeaderMenu />
    </HeaderFrame>
  );
}

/** The bar around a header's parts, and a group's announcement below it. Give it the props of `ConversationHeader`. */
export function HeaderFrame({
  className = "",
  children,
  ...props
}: ConversationHeaderProps & FrameProps): ReactNode {
  const chat = useChatFields(props.conversation, shownFields);
  const { openProfile } = useNavigation();
  const showPeer =
    chat?.peer && openProfile ? () => openProfile(chat.peer) : undefined;
  return (
    <>
      <div className={`qr-header ${className}`}>
        <Provider value={{ ...props, chat, showPeer }}>{children}</Provider>
      </div>
      <GroupBars conversation={props.conversation} />
    </>
  );
}

/** Goes back to the chat list. It shows only in the narrow layout. */
export function HeaderBack(): ReactNode {
  const strings = useStrings();
  const { onBack } = useHeader();
  return (
    onBack && (
      <IconButton
        icon="back"
        className="qr-back"
        label={strings.back}
        onClick={onBack}
      />
    )
  );
}

/** The chat's avatar. In a direct chat it opens the other user's profile. */
export function HeaderAvatar(): ReactNode {
  const strings = useStrings();
  const { chat, showPeer } = useHeader();
  if (!chat) return null;
  return showPeer ? (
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
    <ChatAvatar chat={chat} />
  );
}

/** The title, and below it who is typing or online. It takes the bar's free space. */
export function HeaderTitle(): ReactNode {
  const strings = useStrings();
  const { conversation, chat } = useHeader();
  const { info } = useRights(conversation);
  const subtitle = useSubtitle(conversation, chat);
  return (
    <div className="qr-row-body">
      <h2 className="qr-title" dir="auto">
        {/* Rooms are not in the chat list. */}
        {chat ? titleOf(chat, strings) : chat === null && info?.name}
      </h2>
      <small className="qr-subtitle" dir="auto">
        {subtitle}
      </small>
    </div>
  );
}

/** Opens the search in this chat. */
export function HeaderSearch(): ReactNode {
  const strings = useStrings();
  const { conversation, onSearch } = useHeader();
  const { search } = useFeatures(conversation);
  return (
    search &&
    onSearch && (
      <IconButton icon="search" label={strings.searchChat} onClick={onSearch} />
    )
  );
}

/** Opens the members of a group, or the details of a room. */
export function HeaderMembers(): ReactNode {
  const strings = useStrings();
  const { conversation, chat, onMembers } = useHeader();
  const rights = useRights(conversation);
  const { members } = useFeatures(conversation);
  const hasMembers = chat
    ? !chat.peer &&
      !chat.peerErased &&
      !chat.account &&
      !isAnnouncements(conversation)
    : chat === null && rights.role !== Role.UNSPECIFIED;
  if (!members || !onMembers || !hasMembers) return null;
  return (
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
      {rights.may("approve") && rights.info?.policy?.join === Join.APPROVAL && (
        <JoinRequestCount conversation={conversation} />
      )}
    </span>
  );
}

/** The chat's menu, with the app's `actions.chat`. Without any entry there is no button. */
export function HeaderMenu(): ReactNode {
  const { strings, NotificationDialog } = useConfig();
  const { outbox, report } = useSession();
  const { conversation, chat, showPeer } = useHeader();
  const [muting, setMuting] = useState(false);
  const added = useAppActions(conversation, "chat");
  const quiet = useQuietItems(conversation);
  const pins = useFeatures(conversation).pinChats && !communityOf(conversation);
  const builtIn = chat && (showPeer ?? (pins || quiet.mute || quiet.archive));
  if (!builtIn && added.length === 0) return null;
  const setPinned = (pinned: boolean) =>
    void outbox
      .call("setChats", { conversations: [conversation], pinned })
      .catch(report);
  return (
    <>
      <Menu icon="more" label={strings.chatOptions}>
        {showPeer && (
          <MenuItem
            icon="person"
            label={strings.viewProfile}
            onClick={showPeer}
          />
        )}
        {chat && pins && (
          <MenuItem
            icon="pin"
            label={chat.pinned ? strings.unpin : strings.pin}
            onClick={() => setPinned(!chat.pinned)}
          />
        )}
        {chat && (
          <QuietItems chat={chat}>
            <MenuItem
              icon="clock"
              label={strings.chatNotifications}
              onClick={() => setMuting(true)}
            />
          </QuietItems>
        )}
        <ActionItems actions={added} />
      </Menu>
      {muting && (
        <NotificationDialog
          conversation={conversation}
          onClose={() => setMuting(false)}
        />
      )}
    </>
  );
}
