import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { isMarkdown, sourceOf } from "../hooks/index.js";
import { albumOf } from "../media/album.js";
import { PollView } from "./poll.js";
import { PlainText } from "./text.js";
import type { MessageContentProps } from "../props.js";

/** What is inside a message's bubble. Wrap it to render the app's own content types. */
export function MessageContent({
  conversation,
  message,
}: MessageContentProps): ReactNode {
  const { strings, CallRecord, Album, Attachment, Markdown } = useConfig();
  if (message.recalled) return <p className="qr-note">{strings.recalled}</p>;
  if (message.call)
    return <CallRecord conversation={conversation} call={message.call} />;
  if (message.poll)
    return (
      <PollView
        conversation={conversation}
        message={message}
        poll={message.poll}
      />
    );
  const text = sourceOf(message);
  if (
    text !== undefined &&
    isMarkdown(message) &&
    message.elements.every(({ what }) => what.case === "text")
  )
    return <Markdown text={text} streaming={message.streaming} />;
  const album = albumOf(message.elements);
  const props = { conversation, message };
  if (message.elements.length > 0)
    return message.elements.map((element, i) =>
      element.what.case === "text" ? (
        <PlainText key={i} text={element.what.value} />
      ) : album.includes(element) ? (
        element === album[0] && <Album key={i} {...props} />
      ) : (
        <Attachment key={i} {...props} element={element} />
      ),
    );
  return text === undefined ? (
    <p className="qr-note">{strings.unsupported}</p>
  ) : (
    <PlainText text={text} />
  );
}
