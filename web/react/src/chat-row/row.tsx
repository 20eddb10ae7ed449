import { Notify } from "@quorate/client";
import { memo, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { UnreadMarks } from "../find/unread-marks.js";
import { frameContext } from "../frame-context.js";
import {
  isMuted,
  titleOf,
  useChatRow,
  type ChatRowState,
} from "../headless/chats.js";
import { isAnnouncements } from "../hooks/announcements.js";
import { Icon } from "../icon.js";
import type { ChatRowProps, FrameProps } from "../props.js";
import { ChatAvatar } from "./avatar.js";
import { LastMessage, WorkPreview } from "./preview.js";

const [Provider, useRow] = frameContext<
  ChatRowState & Pick<ChatRowProps, "chat">
>("ChatRowFrame");

/** One row of the chat list. */
export const ChatRow = memo(function ChatRow(props: ChatRowProps): ReactNode {
  return (
    <ChatRowFrame {...props} className="qr-chat-row">
      <ChatRowAvatar />
      <span className="qr-row-body">
        <span className="qr-line">
          <ChatRowTitle />
          <ChatRowIcons />
          <ChatRowTime />
        </span>
        <span className="qr-line">
          <ChatRowPreview />
          <ChatRowBadges />
        </span>
      </span>
    </ChatRowFrame>
  );
});

/** The button around a row's parts. Give it the props of `ChatRow`. */
export function ChatRowFrame({
  chat,
  selected,
  onSelect,
  className = "",
  children,
}: ChatRowProps & FrameProps): ReactNode {
  const state = useChatRow(chat, selected);
  return (
    <button
      type="button"
      className={`qr-row ${className}`}
      data-conversation={chat.conversation}
      aria-current={selected}
      onClick={() => onSelect(chat.conversation)}
    >
      <Provider value={{ ...state, chat }}>{children}</Provider>
    </button>
  );
}

/** The chat's avatar, with the other user's presence. */
export function ChatRowAvatar(): ReactNode {
  return <ChatAvatar chat={useRow().chat} />;
}

/** The chat's title. */
export function ChatRowTitle(): ReactNode {
  return (
    <b className="qr-chat-title" dir="auto">
      {titleOf(useRow().chat, useStrings())}
    </b>
  );
}

/** Says that the chat is official, muted or pinned. */
export function ChatRowIcons(): ReactNode {
  const strings = useStrings();
  const { chat } = useRow();
  return (
    <>
      {(chat.account || isAnnouncements(chat.conversation)) && (
        <Icon name="official" label={strings.officialAccount} />
      )}
      {isMuted(chat) && <Icon name="muted" label={strings.muted} />}
      {chat.notify === Notify.MENTIONS && (
        <Icon name="mentionList" label={strings.notifyMentions} />
      )}
      {chat.pinned && <Icon name="pin" label={strings.pinned} />}
    </>
  );
}

/** When the chat was last active. */
export function ChatRowTime(): ReactNode {
  const { formats } = useConfig();
  const { activeMillis } = useRow().chat;
  return (
    activeMillis > 0n && (
      <small className="qr-chat-time">{formats.recent(activeMillis)}</small>
    )
  );
}

/** The last message, or what the user has not sent yet. */
export function ChatRowPreview(): ReactNode {
  const { chat, work } = useRow();
  return work ? <WorkPreview work={work} /> : <LastMessage chat={chat} />;
}

/** The unread count, and the marks for mentions, threads, topics and unsent work. */
export function ChatRowBadges(): ReactNode {
  return <UnreadMarks {...useRow().marks} />;
}
