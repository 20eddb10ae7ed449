import { communityOf, type Message } from "@quorate/client";
import type { ReactNode } from "react";
import { ChatAvatar } from "../chat-row/avatar.js";
import { useConfig } from "../config.js";
import { titleOf } from "../headless/chats.js";
import { usePreview } from "../headless/preview.js";
import { useAuthor } from "../headless/sender.js";
import { useChatFields, useConversationInfo } from "../hooks/chats.js";
import { Highlight } from "./found-row.js";

const shownFields = [
  "conversation",
  "peer",
  "peerErased",
  "title",
  "avatar",
] as const;

interface MessageRowProps {
  /** It must name its conversation. */
  message: Message;
  /** Shown instead of the message's text. */
  text?: string;
  /** Shown instead of the message's time. */
  millis?: bigint;
  query?: string;
  current?: boolean;
  /** Heads it with its sender, in a list of one chat's messages. */
  bySender?: boolean;
  onClick: () => void;
  /** A further line. */
  children?: ReactNode;
}

/** A message in a list of search results, threads or mentions, with its chat and its topic. */
export function MessageRow({
  message,
  text,
  millis = message.timestampMillis,
  query = "",
  current,
  bySender,
  onClick,
  children,
}: MessageRowProps): ReactNode {
  const { strings, formats, Avatar } = useConfig();
  const { conversation } = message;
  const community = communityOf(conversation);
  const chat = useChatFields(community ?? conversation, shownFields);
  const author = useAuthor(message);
  const preview = usePreview(message, Infinity);
  const sender = bySender && message.from;
  return (
    <button
      type="button"
      className="qr-row qr-result"
      aria-current={current}
      onClick={onClick}
    >
      {sender ? (
        <Avatar id={sender} name={author} url={message.sender?.avatar} />
      ) : (
        chat && <ChatAvatar chat={chat} />
      )}
      <span className="qr-row-body">
        <span className="qr-line">
          <b dir="auto">
            <span>{sender ? author : chat && titleOf(chat, strings)}</span>
            {community && !sender && <TopicName topic={conversation} />}
          </b>
          <small>{formats.recent(millis)}</small>
        </span>
        <span className="qr-snippet" dir={preview.dir}>
          {message.from && !sender && (
            <span>
              <bdi>{author}</bdi>:{" "}
            </span>
          )}
          <Highlight text={text ?? preview.text} query={query} />
        </span>
        {children}
      </span>
    </button>
  );
}

/** Follows the name of a topic's community. */
export function TopicName({ topic }: { topic: string }): ReactNode {
  const name = useConversationInfo(topic).info?.name;
  return <span>{name && ` › ${name}`}</span>;
}
