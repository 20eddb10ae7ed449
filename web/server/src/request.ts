import { base64 } from "../../client/src/base64.js";
import { stringifyJson } from "../../client/src/json.js";
import { encodeCustom } from "./custom.js";
import { invalid } from "./error.js";
import { routes, type RouteName } from "./gen/routes.js";
import type { HttpRequest } from "./transport.js";

/** The admin routes with POST that are harmless to repeat. A decision is not: it could fail, or affect newer items. */
const repeatablePosts: readonly RouteName[] = [
  "erase",
  "preview_app",
  "preview_retention",
  "reset_profile",
];

interface Fields {
  transient?: boolean;
  message?: Fields;
  requests?: { operation: RouteName; body?: object }[];
}

/** Reports whether a request may be sent again although it may have run. */
export function isRepeatable(name: RouteName, request: object = {}): boolean {
  const { transient, message, requests } = request as Fields;
  if (requests)
    return requests.every((one) => isRepeatable(one.operation, one.body));
  const route = routes[name] as (typeof routes)[RouteName] | undefined;
  if (route?.admin)
    return route.method !== "POST" || repeatablePosts.includes(name);
  // An idempotency key covers all operations, except that transient messages are not deduplicated.
  return !transient && !message?.transient;
}

/** Refuses a missing user id, with which a request or a token would have all rights of the app. */
export function checkUser(what: string, user: unknown): void {
  if (typeof user !== "string" || user === "")
    throw invalid(
      `${what} needs a user's id as a string, but got ${user === "" ? "an empty one" : user === null ? "null" : typeof user}`,
    );
}

/** Refuses an `as_user` without a value. JSON would drop it, and the request would run as the app. */
export function checkBody(body: unknown): void {
  if (typeof body !== "object" || body === null || Array.isArray(body))
    throw invalid("a request must be an object with the operation's fields");
  if ("as_user" in body) checkUser("as_user", body.as_user);
}

/** Percent-encodes an id. */
export function encodeId(id: string): string {
  try {
    return encodeURIComponent(id);
  } catch {
    throw invalid(`the id ${JSON.stringify(id)} is not valid Unicode`);
  }
}

/** Puts a request's fields into its route's path, query and body. */
export function encode(name: RouteName, request: object): HttpRequest {
  checkBody(request);
  const route = routes[name];
  const fields: Record<string, unknown> = { ...request };
  const path = route.path.replace(/\{(\w+)\}/g, (_, field: string) => {
    const id = fields[field];
    delete fields[field];
    // fetch resolves "." and "..", even if they are percent-encoded, and would call another route.
    if (typeof id !== "string" || /^\.{0,2}$/.test(id))
      throw invalid(`${name} needs "${field}": an id other than "." or ".."`);
    return encodeId(id);
  });
  const query = new URLSearchParams(route.admin ? "" : "empty_lists=true");
  for (const field of route.query) {
    const value = fields[field] as string | number | boolean | undefined;
    delete fields[field];
    if (value !== undefined) query.set(field, String(value));
  }
  const [unknown] = route.body ? [] : Object.keys(fields);
  if (unknown) throw invalid(`${name} has no field "${unknown}"`);
  return {
    method: route.method,
    path: `${path}?${query}`.replace(/\?$/, ""),
    body: route.body
      ? stringify(encodeCustom(fields, (data) => stringifyJson(data, toJson)))
      : undefined,
  };
}

/** The fields of requests that hold the app's own JSON. */
const appData = /^(properties|private_properties|set|set_private|filter)$/;

/** Writes a `bigint` as a number in the app's own JSON. Elsewhere the server reads 64-bit integers as strings. */
function stringify(request: unknown): string {
  const inAppData = new WeakSet<object>();
  return stringifyJson(request, function (key, value) {
    const part = toJson.call(this, key, value);
    const own = inAppData.has(this);
    if (part && typeof part === "object") {
      if (own || appData.test(key)) inAppData.add(part);
      else inAppData.delete(part);
    }
    return typeof part === "bigint" && !own ? String(part) : part;
  });
}

/** Writes bytes as the server reads them, and refuses numbers that JSON would turn into null. */
function toJson(this: Record<string, unknown>, key: string, value: unknown) {
  const original = this[key]; // before Buffer's toJSON
  if (original instanceof Uint8Array) return base64(original);
  if (typeof value === "number" && !Number.isFinite(value))
    throw invalid(`"${key}" is ${value}, which JSON cannot hold`);
  return value;
}
