import type { Element, Message } from "@quorate/client";
import {
  readCustom,
  type MessageType,
  type TypedContent,
} from "./message-types.js";

/** An element to show. `typed` is set if it belongs to one of the app's message types. */
export interface ContentPart {
  element: Element;
  typed?: TypedContent;
}

/** Returns the elements to show for a message. If a message type can show it, its text is only the plain form, and is left out. */
export function contentOf(
  { elements }: Pick<Message, "elements">,
  types: readonly MessageType[],
  locale?: string,
): ContentPart[] {
  const parts = elements.map((element): ContentPart => {
    const { what } = element;
    return what.case === "custom"
      ? { element, typed: readCustom(what.value, types, locale) }
      : { element };
  });
  return parts.some(({ typed }) => typed)
    ? parts.filter(({ element }) => element.what.case !== "text")
    : parts;
}

/** Returns the summaries of a message's elements of the app's types, or "" if it has none. */
export function summaryOf(
  message: Pick<Message, "elements">,
  {
    messageTypes = [],
    locale,
  }: { messageTypes?: readonly MessageType[]; locale?: string },
): string {
  return contentOf(message, messageTypes, locale)
    .flatMap(({ typed }) => typed?.summary ?? [])
    .join("\n");
}
