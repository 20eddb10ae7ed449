import { createECDH, createPublicKey, randomBytes } from "node:crypto";
import { once } from "node:events";
import { readFileSync } from "node:fs";
import { createServer } from "node:https";
import { createRequire } from "node:module";
import type { AddressInfo } from "node:net";
import path from "node:path";
import { buffer } from "node:stream/consumers";
import type { BrowserContext } from "playwright-core";
import { onTestFinished } from "vitest";
import { shell } from "./manual.js";
import { until } from "./until.js";

// These two packages have no types.
const load = createRequire(import.meta.url);
const ece = load("http_ece") as {
  decrypt(body: Buffer, options: object): Buffer;
};
const jwt = load("jsonwebtoken") as {
  verify(token: string, key: object, options: object): unknown;
};

/** Writes push.crt, which the nodes must trust from their start, and push.key. */
export async function createPushCertificate(dir: string): Promise<void> {
  await shell(
    "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -subj /CN=push -addext subjectAltName=IP:127.0.0.1 -keyout push.key -out push.crt",
    dir,
  );
}

/**
 * Stands in for a browser vendor's push service (RFC 8030) until the test ends. It replaces
 * `PushManager.subscribe`, which would contact the vendor. The returned function waits for a push,
 * checks its signature against the key that the page subscribed with (RFC 8292), and decrypts it (RFC 8291).
 */
export async function startPushService(
  dir: string,
  browser: BrowserContext,
): Promise<() => Promise<string>> {
  const pushes: { authorization: string; body: Buffer }[] = [];
  const tls = {
    key: readFileSync(path.join(dir, "push.key")),
    cert: readFileSync(path.join(dir, "push.crt")),
  };
  const server = createServer(tls, (request, response) => {
    void buffer(request).then((body) => {
      pushes.push({ authorization: request.headers.authorization ?? "", body });
      response.writeHead(201).end();
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  const origin = `https://127.0.0.1:${(server.address() as AddressInfo).port}`;

  const privateKey = createECDH("prime256v1");
  const keys = {
    p256dh: privateKey.generateKeys("base64url"),
    auth: randomBytes(16).toString("base64url"),
  };
  let serverKey: Buffer;
  await browser.exposeFunction("subscribeToPush", (key: string) => {
    if (!/^[\w-]{87}$/.test(key))
      throw new Error(`browsers refuse the applicationServerKey ${key}`);
    serverKey = Buffer.from(key, "base64url");
    return { endpoint: `${origin}/subscription`, keys };
  });
  await browser.addInitScript(`if (isSecureContext) PushManager.prototype.subscribe =
    (options) => subscribeToPush(options.applicationServerKey).then((json) => ({ toJSON: () => json }))`);

  return async () => {
    const { authorization, body } = await until(() => pushes.shift());
    const key = {
      kty: "EC",
      crv: "P-256",
      x: serverKey.toString("base64url", 1, 33),
      y: serverKey.toString("base64url", 33),
    };
    jwt.verify(
      /^vapid t=([^,]+)/.exec(authorization)![1]!,
      createPublicKey({ key, format: "jwk" }),
      { algorithms: ["ES256"], audience: origin },
    );
    return ece
      .decrypt(body, {
        version: "aes128gcm",
        privateKey,
        authSecret: keys.auth,
      })
      .toString();
  };
}
