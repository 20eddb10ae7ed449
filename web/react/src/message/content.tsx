import type { Message } from "@quorate/client";
import { Suspense, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { contentOf } from "../headless/content.js";
import type { TypedContent } from "../headless/message-types.js";
import { linkPreviewOf } from "../hooks/compose/link-preview.js";
import { isMarkdown, sourceOf } from "../hooks/index.js";
import { albumOf } from "../media/album.js";
import { MessageBoundary } from "./boundary.js";
import { findLinks } from "./links.js";
import { MessageText } from "./mention-text.js";
import { PollView } from "./poll.js";
import { PlainText } from "./text.js";
import type { MessageContentProps } from "../props.js";

/** What is inside a message's bubble. It shows the root's `messageTypes` too. */
export function MessageContent({
  conversation,
  message,
}: MessageContentProps): ReactNode {
  const {
    strings,
    locale,
    messageTypes,
    CallRecord,
    Album,
    Attachment,
    Markdown,
  } = useConfig();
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
    return contentOf(message, messageTypes, locale).map(
      ({ element, typed }, i) =>
        typed ? (
          <Typed key={i} {...props} typed={typed} />
        ) : element.what.case === "text" ? (
          <Text key={i} message={message} text={element.what.value} />
        ) : album.includes(element) ? (
          element === album[0] && <Album key={i} {...props} />
        ) : (
          <Attachment key={i} {...props} element={element} />
        ),
    );
  return text === undefined ? (
    <p className="qr-note">{strings.unsupported}</p>
  ) : (
    <Text message={message} text={text} />
  );
}

/** An element of one of the app's message types. While its view loads, or if it throws, the summary stands in. */
function Typed({
  typed: { type, data, summary },
  ...props
}: MessageContentProps & { typed: TypedContent }): ReactNode {
  const plain = <PlainText text={summary} />;
  if (!type.View) return plain;
  return (
    <MessageBoundary version={data} fallback={plain}>
      <Suspense fallback={plain}>
        <type.View {...props} data={data} />
      </Suspense>
    </MessageBoundary>
  );
}

/** A text, and the preview of a link that it has. */
function Text({
  message,
  text,
}: {
  message: Message;
  text: string;
}): ReactNode {
  const { LinkPreviewCard } = useConfig();
  const preview = linkPreviewOf(message);
  return (
    <>
      <MessageText message={message} text={text} />
      {preview && findLinks(text).some(({ href }) => href === preview.url) && (
        <LinkPreviewCard preview={preview} />
      )}
    </>
  );
}
