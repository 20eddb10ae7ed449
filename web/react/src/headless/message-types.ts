import {
  parseJson,
  stringifyJson,
  type Custom,
  type Draft,
  type Message,
} from "@quorate/client";
import type { ComponentType } from "react";

/** The props of a message type's view. */
export interface MessageTypeProps<Data> {
  data: Data;
  conversation: string;
  /** While it is unsent, its `id` is empty. */
  message: Message;
}

/** What an app says about one of its kinds of message. */
export interface MessageTypeOptions<Data> {
  /** The `type` of its custom element. */
  type: string;
  /**
   * Checks the element's data, which any member can have written, and throws if it is not valid.
   * It gets the decoded JSON, or the string itself if that is not JSON.
   */
  parse: (value: unknown) => Data;
  /** Describes it in one line of plain text, for lists, quotes, notifications and screen readers. */
  summary: (data: Data, locale: string) => string;
  /** Default: the summary. */
  View?: ComponentType<MessageTypeProps<Data>>;
}

/** A kind of message that an app has defined. */
// eslint-disable-next-line @typescript-eslint/no-explicit-any -- A list of types has different data, which they both take and return.
export interface MessageType<Data = any> extends MessageTypeOptions<Data> {
  /**
   * Returns the content to send: the custom element, and the summary as a text element. That text is what
   * search finds, and what push notifications and other clients show. It throws if `parse` does.
   */
  draft: (data: Data, locale?: string) => Draft;
  /** Returns a message's data of this type, if it has any that is valid. */
  dataOf: (message: Pick<Message, "elements">) => Data | undefined;
}

/** A custom element that a message type has read. */
export interface TypedContent {
  type: MessageType;
  data: unknown;
  summary: string;
}

/** Defines a kind of message. Give the result to `Chat`, `ChatRoot` or `KitProvider` in `messageTypes`. */
export function defineMessageType<Data>(
  options: MessageTypeOptions<Data>,
): MessageType<Data> {
  const { type, parse, summary } = options;
  if (!type || !parse || !summary)
    throw new TypeError("A message type needs `type`, `parse` and `summary`");
  const defined: MessageType<Data> = {
    ...options,
    draft(value, locale = "en") {
      const data = stringifyJson(value);
      const text = summary(parse(decode(data)), locale);
      return {
        elements: [
          { what: { case: "custom", value: { type, data } } },
          ...(text ? [{ what: { case: "text" as const, value: text } }] : []),
        ],
      };
    },
    dataOf: ({ elements }) =>
      elements.flatMap(({ what }) =>
        what.case === "custom" ? (readCustom(what.value, [defined]) ?? []) : [],
      )[0]?.data as Data | undefined,
  };
  return defined;
}

/** Throws if two types have one name, since only one of them could show its messages. */
export function checkMessageTypes(types: readonly MessageType[]): void {
  for (const [index, { type }] of types.entries())
    if (types.findIndex((one) => one.type === type) < index)
      throw new TypeError(`messageTypes has the type "${type}" twice`);
}

function decode(data: string): unknown {
  try {
    return parseJson(data);
  } catch {
    return data;
  }
}

/** The data keeps its identity, so that a view's effects do not run at each render. */
const parsed = new WeakMap<object, Omit<TypedContent, "summary">>();

/** Reads a custom element. It returns undefined if its type is not among `types`, or refuses its data. */
export function readCustom(
  custom: Pick<Custom, "type" | "data">,
  types: readonly MessageType[],
  locale = "en",
): TypedContent | undefined {
  const type = types.find((one) => one.type === custom.type);
  if (!type) return undefined;
  try {
    let known = parsed.get(custom);
    if (known?.type !== type) {
      known = { type, data: type.parse(decode(custom.data)) };
      parsed.set(custom, known);
    }
    return { ...known, summary: String(type.summary(known.data, locale)) };
  } catch {
    return undefined; // it is shown like a message of an unknown type
  }
}
