import { parseJson } from "../../client/src/json.js";
import type { Custom } from "./gen/schemas.js";

type Fields = Record<string, unknown>;

const isObject = (value: unknown): value is Fields =>
  Object.prototype.toString.call(value) === "[object Object]";

/**
 * Returns the JSON object in a message's `custom`, or in the `data` of a custom element. It returns undefined if there
 * is none. Senders choose this data, so it can be anything.
 */
export function customJson({
  custom,
}: {
  custom?: string | Custom;
}): Record<string, unknown> | undefined {
  try {
    const data =
      typeof custom === "string"
        ? new TextDecoder().decode(
            Uint8Array.from(atob(custom), (byte) => byte.charCodeAt(0)),
          )
        : custom?.data;
    const value: unknown = typeof data === "string" ? parseJson(data) : data;
    return isObject(value) ? value : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Returns a copy of a request in which objects in `custom` and in custom elements are JSON. It looks only where a
 * request holds a message, so a property that is named `custom` stays as it is.
 */
export function encodeCustom(
  request: unknown,
  stringify: (value: object) => string,
): unknown {
  if (!isObject(request)) return request;
  const { custom, elements, message, requests } = request;
  const copy = { ...request };
  if (isObject(custom))
    copy.custom = new TextEncoder().encode(stringify(custom));
  if (Array.isArray(elements))
    copy.elements = elements.map((one: unknown) =>
      isObject(one) && isObject(one.custom) && isObject(one.custom.data)
        ? {
            ...one,
            custom: { ...one.custom, data: stringify(one.custom.data) },
          }
        : one,
    );
  if (message) copy.message = encodeCustom(message, stringify);
  if (Array.isArray(requests))
    copy.requests = requests.map((one: Fields) => ({
      ...one,
      body: encodeCustom(one.body, stringify),
    }));
  return copy;
}
