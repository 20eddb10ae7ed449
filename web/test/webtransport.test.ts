// Which transport Chromium gets from real nodes.
import { execFileSync } from "node:child_process";
import { X509Certificate, createHash } from "node:crypto";
import { createSocket } from "node:dgram";
import { once } from "node:events";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import net from "node:net";
import path from "node:path";
import type * as Quorate from "@quorate/client";
import type { Browser, JSHandle } from "playwright-core";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { hasChromium, launch } from "./lib/browser.js";
import { bundle } from "./lib/bundle.js";
import { Cluster } from "./lib/cluster.js";
import { program } from "./lib/paths.js";

declare const quorate: typeof Quorate;

describe.skipIf(!hasChromium)("WebTransport in Chromium", () => {
  const cluster = Cluster.forTests();
  let browser: Browser;
  let script: string;
  let hash: number[];

  // Browsers accept a certificate by its hash if it lasts at most two weeks.
  beforeAll(async () => {
    const cwd = cluster.nodes[0]!.dir;
    for (const command of [
      "cert ca other --cluster other",
      "cert node short --ca other --host 127.0.0.1 --days 7",
    ])
      execFileSync(program("quorate"), command.split(" "), {
        cwd,
        stdio: "pipe",
      });
    const pem = path.join(cwd, "short/client.pem");
    hash = [
      ...createHash("sha256")
        .update(new X509Certificate(readFileSync(pem)).raw)
        .digest(),
    ];
    for (const { name, dir } of cluster.nodes) {
      await cluster.kill(name);
      copyFileSync(pem, path.join(dir, "client.pem"));
      await cluster.restart(name);
    }
    script = await bundle(`export * from "@quorate/client"`, {
      format: "iife",
      globalName: "quorate",
    });
    browser = await launch();
    return () => browser.close();
  });

  /** Signs in on a new page. The head start is so long that only a failure leads to WebSocket. */
  async function signIn(
    servers: string[],
    {
      headStartMillis = 600_000,
      trusted = true,
      before = "",
      key = cluster.app.key,
    } = {},
  ) {
    const page = await browser.newPage({ bypassCSP: true });
    const uncaught: Error[] = [];
    page.on("pageerror", (error) => uncaught.push(error));
    onTestFinished(async () => {
      await page.close();
      expect(uncaught).toEqual([]);
    });
    await page.goto(cluster.chat); // another origin than the nodes'
    await page.addScriptTag({ content: before + script });
    return page.evaluateHandle(
      ({ servers, app, key, headStartMillis, hash }) =>
        quorate.connect(
          {
            servers,
            app,
            token: () => quorate.signToken({ app, key, user: "tom" }),
            attemptMillis: 60_000,
            webTransport: {
              headStartMillis,
              serverCertificateHashes: hash && [
                { algorithm: "sha-256", value: new Uint8Array(hash) },
              ],
            },
          },
          { signal: AbortSignal.timeout(120_000) },
        ),
      {
        servers,
        app: cluster.app.id,
        key,
        headStartMillis,
        hash: trusted ? hash : undefined,
      },
    );
  }

  /** Sends more than a receive window holds, reads it back in one frame, and says which way it went. */
  const chat = (handle: JSHandle<Quorate.Client>) =>
    handle.evaluate(async (client) => {
      const { id } = await client.call("createConversation", {});
      const body = "x".repeat(4000);
      await Promise.all(
        Array.from({ length: 20 }, () =>
          client.conversation(id).send(quorate.text(body)),
        ),
      );
      const { messages } = await client.call("history", {
        conversation: id,
        limit: 50,
      });
      const whole = messages.filter((m) => quorate.textOf(m) === body);
      return `${whole.length} over ${client.transport}`;
    });

  test("a refusal arrives with its reason", async () => {
    await expect(
      signIn(cluster.servers, { key: "k".repeat(40) }),
    ).rejects.toThrow(/token/);
  });

  test("the close code arrives", async () => {
    const page = await browser.newPage({ bypassCSP: true });
    onTestFinished(() => page.close());
    await page.goto(cluster.chat);
    const closed = await page.evaluate(
      async ({ host, hash }) => {
        const session = new WebTransport(`https://${host}/quorate.v1`, {
          serverCertificateHashes: [
            { algorithm: "sha-256", value: new Uint8Array(hash) },
          ],
        });
        await session.ready;
        const { writable } = await session.createBidirectionalStream();
        await writable.getWriter().write(Uint8Array.of(255, 255, 3));
        return session.closed;
      },
      { host: new URL(cluster.servers[0]!).host, hash },
    );
    expect(closed.closeCode).toBe(4); // too large
  });

  test.for([
    ["the certificate is not trusted", { trusted: false }],
    ["the browser has no API", { before: "delete window.WebTransport;" }],
  ] as const)("it falls back if %s", async ([, options]) => {
    const client = await signIn(cluster.servers, options);
    expect(await chat(client)).toBe("20 over websocket");
  });

  test("it falls back if the node does not offer it", async () => {
    const { name, dir } = cluster.nodes[2]!;
    const file = path.join(dir, "quorate.toml");
    const restartWith = async (config: string) => {
      await cluster.kill(name);
      writeFileSync(file, config);
      await cluster.restart(name);
    };
    const usual = readFileSync(file, "utf8");
    onTestFinished(() => restartWith(usual));
    await restartWith(
      usual.replace("[listen]", "[listen]\nno_webtransport = true"),
    );
    const client = await signIn([cluster.servers[2]!]);
    expect(await chat(client)).toBe("20 over websocket");
  });

  test("it falls back if UDP is dropped", async () => {
    const proxy = net.createServer((near) => {
      const far = net.connect(
        Number(new URL(cluster.servers[0]!).port),
        "127.0.0.1",
      );
      near.on("error", () => far.destroy());
      far.on("error", () => near.destroy());
      void dropped.then(() => near.pipe(far).pipe(near));
    });
    await once(proxy.listen(0, "127.0.0.1"), "listening");
    const { port } = proxy.address() as net.AddressInfo;
    const hole = createSocket("udp4").bind(port, "127.0.0.1");
    const dropped = once(hole, "message");
    onTestFinished(() => void [proxy.close(), hole.close()]);
    const client = await signIn([`ws://127.0.0.1:${port}`], {
      headStartMillis: 0,
    });
    expect(await chat(client)).toBe("20 over websocket");
  });

  test.for(["SIGTERM", "SIGKILL"] as const)(
    "it is used, and again at the next node after %s",
    async (signal) => {
      const client = await signIn(cluster.servers);
      expect(await chat(client)).toBe("20 over webtransport");
      const node = () => client.evaluate((c) => c.node);
      const first = (await node())!;
      await cluster.kill(first, signal);
      await expect.poll(async () => (await node()) ?? first).not.toBe(first);
      await cluster.restart(first);
      expect(await chat(client)).toBe("20 over webtransport");
    },
  );
});
