import { base64 } from "./base64.js";
import { randomHex } from "./ids.js";

/** What a token says, and what signs it. */
export interface TokenRequest {
  app: string;
  /** Empty, with the master key: the app itself. */
  user: string;
  /** The app's key or master key. Who has it can be anybody: keep it out of pages. */
  key: string;
  /** Binds the token to one device of the user. */
  device?: string;
  /** The device's platform. It overrides what the client says. */
  platform?: string;
  /**
   * When the user logged in to your server, as from `Date.now()`. Keep it in their session. Once the device
   * is signed out or the user is kicked, all tokens of that login are refused, also new ones.
   */
  loginMillis?: number;
  /** At most a day. Default: an hour. */
  lifeSeconds?: number;
}

/** Makes the token with which an app's own server lets a user in. */
export async function signToken({
  app,
  user,
  key,
  device,
  platform,
  loginMillis,
  lifeSeconds = 3600,
}: TokenRequest): Promise<string> {
  if (!globalThis.crypto?.subtle)
    throw new Error("signToken needs Web Crypto: sign tokens on your server");
  const utf8 = (text: string) => new TextEncoder().encode(text);
  const iat = Math.floor(Date.now() / 1000);
  const signed = [
    { alg: "HS256", typ: "JWT" },
    {
      sub: user,
      aud: app,
      iat,
      exp: iat + lifeSeconds,
      jti: randomHex(12),
      dev: device,
      platform,
      login_ms: loginMillis,
    },
  ]
    .map((part) => base64url(utf8(JSON.stringify(part))))
    .join(".");
  const secret = await crypto.subtle.importKey(
    "raw",
    utf8(key),
    { name: "HMAC", hash: "SHA-256" },
    false,
    ["sign"],
  );
  return `${signed}.${base64url(new Uint8Array(await crypto.subtle.sign("HMAC", secret, utf8(signed))))}`;
}

function base64url(bytes: Uint8Array): string {
  return base64(bytes)
    .replaceAll("+", "-")
    .replaceAll("/", "_")
    .replaceAll("=", "");
}
