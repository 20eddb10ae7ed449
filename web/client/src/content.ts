import { getTextEncoding } from "@bufbuild/protobuf/wire";
import type { Message } from "./gen/quorate_pb.js";
import { parseJson, stringifyJson } from "./json.js";
import type { Params } from "./requests.js";
import { encodeUtf8 } from "./utf8.js";

/** A message that is to be sent. */
export type Draft = Omit<
  Params<"sendMessage">,
  "conversation" | "$typeName" | "$unknown"
>;

/** The content type of the transient message that says "I am typing". Its body means nothing. */
export const typingType = "application/x-quorate-typing";

/** Returns the draft of a plain text. */
export function text(text: string): Pick<Draft, "body" | "elements"> {
  return text.startsWith("{") // as a body it could be read as elements
    ? { elements: [{ what: { case: "text", value: text } }] }
    : { body: encodeUtf8(text) };
}

/** Reports whether a body of this content type is text. */
export function isPlainText(contentType?: string): boolean {
  return /^(text\/plain\b.*)?$/i.test(contentType ?? "");
}

/** Returns the text of a message or draft, also if an SDK of LeanMessage has sent it; undefined if it has none. Several texts become lines. */
export function textOf(message: Message | Draft): string | undefined {
  if ("recalled" in message && message.recalled) return undefined;
  const texts = (message.elements ?? []).flatMap(({ what, text }) =>
    what?.case === "text" ? [what.value] : (text ?? []),
  );
  if (texts.length > 0) return texts.join("\n");
  if (message.elements?.length || !isPlainText(message.contentType))
    return undefined;
  return message.body ? getTextEncoding().decodeUtf8(message.body) : "";
}

/** Encodes each value as JSON. Requests do that themselves. */
export function encodeProperties(
  values: Record<string, unknown>,
): Record<string, Uint8Array> {
  return Object.fromEntries(
    Object.entries(values).map(([key, value]) => [
      key,
      encodeUtf8(stringifyJson(value ?? null)),
    ]),
  );
}

/** Decodes the properties of a conversation, member, profile or contact, and throws if one is not JSON. See also their `propertiesJson`. */
export function decodeProperties(
  properties: Record<string, Uint8Array>,
): Record<string, unknown> {
  return Object.fromEntries(
    Object.entries(properties).map(([key, value]) => [
      key,
      parseJson(getTextEncoding().decodeUtf8(value)),
    ]),
  );
}
