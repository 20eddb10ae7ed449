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

/** Returns the size of a text in UTF-8. */
export function byteLength(text: string): number {
  let bytes = 0;
  for (const character of text) {
    const code = character.codePointAt(0)!;
    bytes += code < 0x80 ? 1 : code < 0x800 ? 2 : code < 0x10000 ? 3 : 4;
  }
  return bytes;
}
