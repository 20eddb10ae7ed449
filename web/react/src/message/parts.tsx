import type { Message, Unsent } from "@quorate/client";
import type { ReactNode } from "react";
import { hueOf } from "../avatar.js";
import { useConfig, useStrings } from "../config.js";
import { directionOf } from "../headless/preview.js";
import { useAuthor, useEditorNote } from "../headless/sender.js";
import { noteOf, statusOf } from "../headless/status.js";
import { useFeatures } from "../hooks/features.js";
import { usePerson } from "../hooks/people.js";
import { Icon } from "../icon.js";
import { useNavigation } from "../navigation.js";
import { useMessageFrame } from "./frame.js";
import { PreviewText } from "./preview.js";
import { UnsentFiles } from "./unsent.js";

/** The sender's avatar, which opens their profile. */
export function MessageAvatar(): ReactNode {
  const { Avatar } = useConfig();
  const { openProfile } = useNavigation();
  const { message, sender, unsent } = useMessageFrame();
  const { from } = message;
  const present = usePerson(unsent && from)?.profile?.avatar;
  if (!from) return null;
  const avatar = (
    <Avatar id={from} name={sender} url={message.sender?.avatar ?? present} />
  );
  if (!openProfile) return avatar;
  return (
    // The name beside it does the same for keyboards and screen readers.
    <button
      type="button"
      className="qr-avatar-button"
      tabIndex={-1}
      aria-hidden
      onClick={() => openProfile(from)}
    >
      {avatar}
    </button>
  );
}

/** The sender's name, which opens their profile. */
export function MessageSender(): ReactNode {
  const { openProfile } = useNavigation();
  const { message, sender, focused } = useMessageFrame();
  const { from } = message;
  const className = `qr-sender ${hueOf(from)}`;
  if (!sender) return null;
  return from && openProfile ? (
    <button
      type="button"
      className={className}
      dir="auto"
      tabIndex={focused ? 0 : -1}
      onClick={() => openProfile(from)}
    >
      {sender}
    </button>
  ) : (
    <bdi className={className}>{sender}</bdi>
  );
}

/** Where a message comes from: the note that it was forwarded, and the message that it answers. */
export function MessageQuote(): ReactNode {
  const strings = useStrings();
  const { message, quoted, onJump } = useMessageFrame();
  const { reply, forwarded, recalled } = message;
  const author = useAuthor(quoted);
  if (recalled) return null;
  return (
    <>
      {forwarded && <small className="qr-forwarded">{strings.forwarded}</small>}
      {reply && (
        <button
          type="button"
          className="qr-quote"
          onClick={() => onJump?.({ id: reply.id })}
        >
          {/* The row keeps its height when the quoted message is loaded later. */}
          <b dir="auto">{author || strings.reply}</b>
          {quoted ? (
            <PreviewText message={quoted} />
          ) : (
            <span dir={directionOf(reply.quote)}>
              {reply.quote || strings.earlierMessage}
            </span>
          )}
        </button>
      )}
    </>
  );
}

/** The root's `MessageContent`, and the previews of files that are not uploaded yet. */
export function MessageBody(): ReactNode {
  const { MessageContent } = useConfig();
  const { conversation, message, unsent } = useMessageFrame();
  if (!unsent?.files?.length)
    return <MessageContent conversation={conversation} message={message} />;
  const rest = withoutFiles(message, unsent);
  return (
    <>
      <UnsentFiles unsent={unsent} />
      {rest.elements.length > 0 && (
        <MessageContent conversation={conversation} message={rest} />
      )}
    </>
  );
}

function withoutFiles(message: Message, { files = [] }: Unsent): Message {
  return { ...message, elements: message.elements.slice(files.length) };
}

/** Says that a message is pinned, will disappear, or was edited. */
export function MessageNotes(): ReactNode {
  const strings = useStrings();
  const { message } = useMessageFrame();
  const note = noteOf(message, strings);
  return (
    <>
      {message.pinned && <Icon name="pin" label={strings.pinned} />}
      {message.disappearsMillis > 0n && (
        <Icon name="clock" label={strings.disappearing} />
      )}
      {message.editor ? (
        <EditorNote message={message} />
      ) : (
        note && <span>{note}</span>
      )}
    </>
  );
}

/** Names who has edited somebody else's message. */
export function EditorNote({ message }: { message: Message }): ReactNode {
  return (
    <span className="qr-editor" dir="auto">
      {useEditorNote(message)}
    </span>
  );
}

/** When a message was sent. */
export function MessageTime(): ReactNode {
  const { strings, formats } = useConfig();
  const { message, unsent } = useMessageFrame();
  const millis = message.timestampMillis;
  if (unsent)
    return (
      <span className="qr-message-time">{formats.format("time", millis)}</span>
    );
  return (
    // A screen reader's cursor neither hovers nor focuses. This button lets it bring up the toolbar.
    <button
      type="button"
      className="qr-message-time"
      tabIndex={-1}
      aria-description={strings.moreActions}
      onClick={({ currentTarget }) => currentTarget.focus()}
    >
      <time
        dir="auto"
        dateTime={new Date(Number(millis)).toISOString()}
        title={formats.format("full", millis)}
      >
        {formats.format("time", millis)}
      </time>
    </button>
  );
}

/** Whether an own message is on its way, sent, delivered or seen. */
export function MessageTicks(): ReactNode {
  const strings = useStrings();
  const frame = useMessageFrame();
  const { conversation, message, own, unsent } = frame;
  const { ticks } = useFeatures(own ? conversation : "");
  if (unsent)
    return !unsent.failure && <Icon name="clock" label={strings.sending} />;
  if (!own || message.recalled || !ticks) return null;
  const { state, label, count } = statusOf(frame, strings);
  return (
    <span
      className="qr-status"
      title={label}
      data-seen={state === "seen" || undefined}
      data-count={count}
    >
      <Icon name={state === "sent" ? "check" : "checks"} />
      <span className="qr-sr-only">{label}</span>
    </span>
  );
}
