import { base64 } from "../../client/src/base64.js";
import { parseJson } from "../../client/src/json.js";
import { QuorateError, invalid } from "./error.js";
import {
  verifiers,
  type Hook,
  type Push,
  type Webhook,
} from "./gen/webhooks.js";

export interface VerifyOptions {
  /** How far the request's timestamp may be from this machine's clock. Default: 300. */
  toleranceSeconds?: number;
}

/**
 * Checks a request's signature and timestamp, and returns its parsed body.
 *
 * @param body The body as it arrived, before any JSON parser.
 * @param headers The headers of a Node.js request, or of a web Request.
 * @param secret The `whsec_…` secret, or several during a rotation.
 * @throws A QuorateError. Its code is `unauthenticated` if the request is forged or stale, and `invalid` for wrong arguments.
 */
type Verifier<Body> = (
  body: string | Uint8Array | ArrayBuffer,
  headers: RequestHeaders,
  secret: string | readonly string[],
  options?: VerifyOptions,
) => Promise<Body>;

type RequestHeaders =
  | { get(name: string): string | null }
  | Record<string, string | string[] | undefined>;

/** Verifies an event for `events.webhook`, with `events.secret`. A newer cluster can send types that {@link Webhook} lacks. */
export const verifyWebhook: Verifier<Webhook> = verifier("verifyWebhook");

/** Verifies a request for `events.before`, with `events.secret`. Answer it with the JSON of a `HookResponse`. */
export const verifyHook: Verifier<Hook> = verifier("verifyHook");

/** Verifies a request of the push service `webhook`, with its secret. You may answer with a `PushWebhookResponse`. */
export const verifyPush: Verifier<Push> = verifier("verifyPush");

function verifier<Body extends { type: string }>(name: string): Verifier<Body> {
  return async (body, headers, secret, { toleranceSeconds = 300 } = {}) => {
    const bytes = bytesOf(body);
    const keys = [secret].flat().map(keyOf);
    if (keys.length === 0) throw invalid(`${name} needs at least one secret`);
    const id = header(headers, "webhook-id");
    const timestamp = header(headers, "webhook-timestamp");
    const signatures = header(headers, "webhook-signature").split(" ");

    const signed = await new Blob([`${id}.${timestamp}.`, bytes]).arrayBuffer();
    const expected = await Promise.all(keys.map((key) => sign(key, signed)));
    if (!expected.some((own) => signatures.some((one) => equal(own, one))))
      throw rejected(
        "the signature does not match: check the secret, and pass the body exactly as it arrived",
      );
    if (!(Math.abs(Date.now() / 1000 - Number(timestamp)) <= toleranceSeconds))
      throw rejected(
        `the timestamp is more than ${toleranceSeconds} s from now: the request is a replay, or a clock is wrong`,
      );

    // Events and hooks share a secret, so the signature does not tell them apart.
    const parsed = parse<Body>(bytes);
    const proper = verifiers[parsed.type] ?? name;
    if (proper !== name)
      throw invalid(`a request of type ${parsed.type} is for ${proper}`);
    return parsed;
  };
}

function rejected(message: string): QuorateError {
  return new QuorateError("unauthenticated", message, { status: 401 });
}

function bytesOf(body: unknown): Uint8Array<ArrayBuffer> {
  if (typeof body === "string") return new TextEncoder().encode(body);
  if (ArrayBuffer.isView(body) || body instanceof ArrayBuffer)
    return new Uint8Array(body as Uint8Array);
  throw invalid(
    'the body must be the text or bytes that arrived, not parsed JSON: in Express, use express.raw({ type: "*/*" })',
  );
}

function parse<Body>(bytes: Uint8Array): Body {
  try {
    const body = parseJson(new TextDecoder().decode(bytes)) as Body;
    if (typeof (body as { type?: unknown }).type === "string") return body;
  } catch {
    // reported below
  }
  throw invalid("the body is signed, but is not a JSON object with a type");
}

function keyOf(secret: unknown): Uint8Array<ArrayBuffer> {
  const pattern = /^whsec_((?:[A-Z\d+/]{4}){8,}(?:[A-Z\d+/]{2}[A-Z\d+/=]=)?)$/i;
  const text = typeof secret === "string" && pattern.exec(secret)?.[1];
  if (!text)
    throw invalid("a secret must be whsec_ and the base64 of 24 to 64 bytes");
  return Uint8Array.from(atob(text), (char) => char.charCodeAt(0));
}

function header(headers: RequestHeaders, name: string): string {
  const value: unknown =
    typeof headers?.get === "function"
      ? headers.get(name)
      : Object.entries(headers ?? {}).find(
          ([key]) => key.toLowerCase() === name,
        )?.[1];
  if (!value)
    throw rejected(
      `the request has no header ${name}: Quorate signs requests only if you have set a secret`,
    );
  return [value as string | string[]].flat().join(" ");
}

async function sign(key: BufferSource, data: BufferSource): Promise<string> {
  const hmac = { name: "HMAC", hash: "SHA-256" };
  const secret = await crypto.subtle.importKey("raw", key, hmac, false, [
    "sign",
  ]);
  return `v1,${base64(new Uint8Array(await crypto.subtle.sign(hmac, secret, data)))}`;
}

/** Compares in a time that does not depend on where the texts differ. */
function equal(own: string, given: string): boolean {
  let difference = own.length ^ given.length;
  for (let i = 0; i < own.length; i++)
    difference |= own.charCodeAt(i) ^ given.charCodeAt(i);
  return difference === 0;
}
