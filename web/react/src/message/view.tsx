import { StreamEnd, type Message } from "@quorate/client";
import { memo, useState, type ReactNode } from "react";
import { hueOf } from "../avatar.js";
import { useConfig } from "../config.js";
import { PostHeader } from "../discover/post-header.js";
import { useUser } from "../hooks/index.js";
import { Icon } from "../icon.js";
import { useNavigation } from "../navigation.js";
import { Chips } from "./chips.js";
import { useContextMenu } from "./context-menu.js";
import { PreviewText, directionOf } from "./preview.js";
import { useAuthor, useEditorNote, useSender } from "./sender.js";
import { Toolbar } from "./toolbar.js";
import type { MessageViewProps } from "../props.js";

/** A message with its sender, quote, status, reactions and actions. */
export const MessageView = memo(function MessageView(
  props: MessageViewProps,
): ReactNode {
  const { conversation, message, quoted, continued, direct, focused, onJump } =
    props;
  // A toolbar in every row would be a fifth of the cost of a new message.
  const [hovered, setHovered] = useState(false);
  const [menu, menuHandlers] = useContextMenu();
  const { strings, Avatar, MessageContent } = useConfig();
  const { openProfile } = useNavigation();
  const { from, reply, recalled } = message;
  const own = from === useUser();
  const sender = useSender(message);
  const quotedSender = useAuthor(quoted);
  const named = !own && !direct && !continued;
  const content = (
    <MessageContent conversation={conversation} message={message} />
  );
  if (!from)
    return (
      <div className="qr-system">
        <PostHeader conversation={conversation} message={message} />
        {content}
        {message.editor && <EditorNote message={message} />}
        <Chips {...props} />
      </div>
    );
  const avatar = named && (
    <Avatar id={from} name={sender} url={message.sender?.avatar} />
  );
  return (
    <div
      className={own ? "qr-message qr-own" : "qr-message"}
      data-continued={continued || undefined}
      role="group"
      aria-label={own ? strings.you : sender}
      onMouseEnter={() => setHovered(true)}
      onMouseLeave={() => setHovered(false)}
    >
      {!own && !direct && (
        <div className="qr-gutter">
          {named && openProfile ? (
            // The name beside it does the same for keyboards and screen readers.
            <button
              type="button"
              tabIndex={-1}
              aria-hidden
              onClick={() => openProfile(from)}
            >
              {avatar}
            </button>
          ) : (
            avatar
          )}
        </div>
      )}
      <div className="qr-message-body">
        {named &&
          (openProfile ? (
            <button
              type="button"
              className={`qr-sender ${hueOf(from)}`}
              dir="auto"
              tabIndex={focused ? 0 : -1}
              onClick={() => openProfile(from)}
            >
              {sender}
            </button>
          ) : (
            <bdi className={`qr-sender ${hueOf(from)}`}>{sender}</bdi>
          ))}
        <div className="qr-bubble-row">
          <div className="qr-bubble" {...(!recalled && menuHandlers)}>
            {message.forwarded && !recalled && (
              <small className="qr-forwarded">{strings.forwarded}</small>
            )}
            {reply && !recalled && (
              <button
                type="button"
                className="qr-quote"
                onClick={() => onJump?.({ id: reply.id })}
              >
                {/* The row keeps its height when the quoted message is loaded later. */}
                <b dir="auto">{quotedSender || strings.reply}</b>
                {quoted ? (
                  <PreviewText message={quoted} />
                ) : (
                  <span dir={directionOf(reply.quote)}>
                    {reply.quote || strings.earlierMessage}
                  </span>
                )}
              </button>
            )}
            {content}
            <Meta {...props} own={own} />
          </div>
          {!recalled && (hovered || focused || menu) && (
            <Toolbar {...props} menu={menu} />
          )}
        </div>
        <Chips {...props} />
      </div>
    </div>
  );
});

function EditorNote({ message }: { message: Message }): ReactNode {
  return (
    <span className="qr-editor" dir="auto">
      {useEditorNote(message)}
    </span>
  );
}

function Meta({
  message,
  receipt,
  delivered,
  own,
}: MessageViewProps & { own: boolean }): ReactNode {
  const { strings, formats } = useConfig();
  const { timestampMillis, streamEnd, recalled } = message;
  const { read = 0, audience = 0 } = receipt ?? {};
  const status =
    read === 0
      ? strings[delivered ? "delivered" : "sent"]
      : audience === 1
        ? strings.seen
        : strings.seenBy(read, audience);
  // The end of a stream is stored as an edit.
  const note = streamEnd
    ? streamEnd !== StreamEnd.FINISHED && strings.stopped
    : message.editedMillis > 0n && !message.streaming && strings.edited;
  return (
    <small className="qr-meta">
      {message.pinned && <Icon name="pin" label={strings.pinned} />}
      {message.disappearsMillis > 0n && (
        <Icon name="clock" label={strings.disappearing} />
      )}
      {message.editor ? (
        <EditorNote message={message} />
      ) : (
        note && !recalled && <span>{note}</span>
      )}
      {/* A screen reader's cursor neither hovers nor focuses. This button lets it bring up the toolbar. */}
      <button
        type="button"
        tabIndex={-1}
        aria-description={strings.moreActions}
        onClick={({ currentTarget }) => currentTarget.focus()}
      >
        <time
          dir="auto"
          dateTime={new Date(Number(timestampMillis)).toISOString()}
          title={formats.format("full", timestampMillis)}
        >
          {formats.format("time", timestampMillis)}
        </time>
      </button>
      {own && !recalled && (
        <span
          className="qr-status"
          title={status}
          data-seen={read > 0 || undefined}
          data-count={read > 0 && audience > 1 ? read : undefined}
        >
          <Icon name={read > 0 || delivered ? "checks" : "check"} />
          <span className="qr-sr-only">{status}</span>
        </span>
      )}
    </small>
  );
}
