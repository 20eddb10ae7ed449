import { execFileSync, spawnSync } from "node:child_process";
import { createHmac } from "node:crypto";
import { once } from "node:events";
import http from "node:http";
import https from "node:https";
import type { AddressInfo, LookupFunction } from "node:net";
import { Client, type Options } from "@quorate/client";
import type { Browser } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { hasChromium } from "../lib/browser.js";
import { bundle } from "../lib/bundle.js";
import type { Cluster } from "../lib/cluster.js";
import { until } from "../lib/until.js";

const hasOpenssl = spawnSync("openssl", ["version"]).status === 0;

/** Starts a server for one test, and returns its host and port. */
async function listen(server: http.Server): Promise<string> {
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => server.close().closeAllConnections());
  return `127.0.0.1:${(server.address() as AddressInfo).port}`;
}

const answering = (status: number) =>
  listen(http.createServer((_, response) => response.writeHead(status).end()));

/** Declares the tests of what a client says when it cannot sign in. */
export function connectionErrorTests(
  cluster: Cluster,
  browser: () => Browser,
): void {
  async function causeOf(options: Partial<Options>): Promise<string> {
    const client = new Client({
      servers: cluster.servers,
      app: cluster.app.id,
      token: "token",
      WebSocket,
      ...options,
    });
    const { message } = await until(() => client.connectionError);
    await client.close();
    return message;
  }

  function tokenWith(claims: object, key = cluster.app.key): string {
    const iat = Math.floor(Date.now() / 1000);
    const signed = [
      { alg: "HS256" },
      { sub: "tom", aud: cluster.app.id, iat, exp: iat + 600, ...claims },
    ]
      .map((part) => Buffer.from(JSON.stringify(part)).toString("base64url"))
      .join(".");
    return `${signed}.${createHmac("sha256", key).update(signed).digest("base64url")}`;
  }

  test.for<[string, Options["token"]]>([
    ['no claim "iat"', () => tokenWith({ iat: undefined })],
    [
      "at most 24 hours",
      () => tokenWith({ exp: Date.now() / 1000 + 7 * 86400 }),
    ],
    ['"sub" must be a string', () => tokenWith({ sub: 7 })],
    ["has expired", () => tokenWith({ iat: 1, exp: 2 })],
    ["for another app", () => tokenWith({ aud: "other" })],
    ["not a JWT", () => cluster.app.key],
    ["is empty", ""],
    ["of type object", () => ({ token: "a" }) as never],
    ["token function has failed: 500", () => Promise.reject(new Error("500"))],
  ])("token: %s", async ([want, token]) => {
    expect(await causeOf({ token })).toContain(want);
  });

  test("a wrong key and an unknown app get the same error", async () => {
    const wrongKey = await causeOf({ token: tokenWith({}, "wrong") });
    expect(wrongKey).toContain("wrong key, or the app is not known");
    expect(
      await causeOf({ app: "none", token: tokenWith({ aud: "none" }) }),
    ).toBe(wrongKey);
  });

  test.for([
    ["origin", "ws", 403],
    ["no WebSocket at this URL", "ws", 404],
    ["proxy cannot reach", "ws", 502],
    ["use ws://", "wss", 200],
  ] as const)("server: %s", async ([want, scheme, status]) => {
    const cause = await causeOf({
      servers: [`${scheme}://a:secret@${await answering(status)}/?secret`],
    });
    expect(cause).toContain(want);
    expect(cause).not.toContain("secret");
  });

  test("a name that does not resolve", async () => {
    const lookup: LookupFunction = (name, _, done) =>
      setImmediate(() =>
        done(Object.assign(new Error(name), { code: "ENOTFOUND" }), ""),
      );
    class Unresolved extends WebSocket {
      constructor(url: string, protocol: string) {
        super(url, protocol, { lookup });
      }
    }
    expect(
      await causeOf({ servers: ["ws://chat.invalid"], WebSocket: Unresolved }),
    ).toContain("DNS does not resolve");
  });

  test.skipIf(!hasOpenssl)(
    "a self-signed certificate (needs openssl)",
    async () => {
      const request =
        "req -x509 -newkey ed25519 -nodes -subj /CN=test -keyout -";
      const pem = execFileSync("openssl", request.split(" "), {
        stdio: "pipe",
      });
      const host = await listen(https.createServer({ key: pem, cert: pem }));
      expect(await causeOf({ servers: [`wss://${host}`] })).toContain(
        "certificate is not trusted",
      );
    },
  );

  test.skipIf(!hasChromium)(
    "what a page can find out (needs Chromium)",
    async () => {
      const page = await browser().newPage();
      onTestFinished(() => page.close());
      const content = await bundle(`export { Client } from "@quorate/client"`, {
        format: "iife",
        globalName: "quorate",
      });
      const host = await answering(200);
      await page.route(`https://${host}/page`, (route) =>
        route.fulfill({ contentType: "text/html", body: "" }),
      );
      for (const [scheme, server, want] of [
        ["https", "ws://chat.invalid", "mixed content"],
        ["http", `ws://${await answering(403)}`, "from this origin"],
        ["http", `wss://${host}`, `open https://${host}/healthz`],
      ]) {
        await page.goto(`${scheme}://${host}/page`);
        await page.addScriptTag({ content });
        await page.evaluate(
          `var cause = ""; new quorate.Client({ servers: ["${server}"], app: "a", token: "t", webTransport: false }).on("connectFailed", (error) => cause = error.message); 0`,
        );
        await expect.poll(() => page.evaluate("cause")).toContain(want);
      }
    },
  );
}
