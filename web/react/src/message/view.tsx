import { memo, type ReactNode } from "react";
import { PostHeader, useIsPost } from "../discover/post-header.js";
import { noteOf } from "../headless/status.js";
import { useStrings } from "../config.js";
import { useUser } from "../hooks/provider.js";
import type { MessageViewProps } from "../props.js";
import { Chips } from "./chips.js";
import { MessageFrame } from "./frame.js";
import {
  EditorNote,
  MessageAvatar,
  MessageBody,
  MessageNotes,
  MessageQuote,
  MessageSender,
  MessageTicks,
  MessageTime,
} from "./parts.js";
import { MessageToolbar } from "./toolbar.js";
import { MessageUnsentActions } from "./unsent.js";

/** A sent or unsent message with its sender, quote, status, reactions and actions. */
export const MessageView = memo(function MessageView(
  props: MessageViewProps,
): ReactNode {
  const { message, unsent, continued, direct } = props;
  const strings = useStrings();
  const own = message.from === useUser();
  if (!message.from) return <AppMessage {...props} />;
  const gutter = !own && !direct;
  // Each part checks for itself whether it has anything to show. Leaving it out makes a new message cheaper.
  const noted =
    message.pinned ||
    message.disappearsMillis > 0n ||
    message.editor ||
    noteOf(message, strings);
  return (
    <MessageFrame
      {...props}
      className={`qr-message${own ? " qr-own" : ""}${unsent ? " qr-unsent" : ""}`}
    >
      {gutter && (
        <div className="qr-gutter">{!continued && <MessageAvatar />}</div>
      )}
      <div className="qr-message-body">
        {gutter && !continued && <MessageSender />}
        <div className="qr-bubble-row">
          <div className="qr-bubble">
            {(message.reply ?? message.forwarded) && <MessageQuote />}
            <MessageBody />
            <small className="qr-meta">
              {noted && <MessageNotes />}
              <MessageTime />
              {own && <MessageTicks />}
            </small>
          </div>
          <MessageToolbar />
        </div>
        {unsent ? <MessageUnsentActions /> : <Chips />}
      </div>
    </MessageFrame>
  );
});

/** A message from the app itself: a note in the middle, or the post of an official account. */
function AppMessage(props: MessageViewProps): ReactNode {
  const { conversation, message } = props;
  const post = useIsPost(conversation);
  return (
    <MessageFrame {...props} className="qr-system">
      {post && <PostHeader conversation={conversation} message={message} />}
      {post && <MessageQuote />}
      <MessageBody />
      {message.editor && <EditorNote message={message} />}
      <Chips />
      <MessageToolbar />
    </MessageFrame>
  );
}
