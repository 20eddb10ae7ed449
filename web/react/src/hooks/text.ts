import { textOf, type Draft, type Message } from "@quorate/client";

const markdownType = /^text\/markdown\b/i;

/** Reports whether a message is Markdown: it has that content type, or was streamed without one. */
export function isMarkdown({
  contentType,
  streaming,
  streamEnd,
}: Message): boolean {
  return contentType
    ? markdownType.test(contentType)
    : streaming || !!streamEnd;
}

/** Like the client's `textOf`, but it also returns the source of a Markdown message. */
export function sourceOf(message: Message | Draft): string | undefined {
  return textOf(
    markdownType.test(message.contentType ?? "")
      ? { ...message, contentType: "" }
      : message,
  );
}
