// A browser at an edge that has no keys.
import { execFileSync } from "node:child_process";
import { X509Certificate, createHash } from "node:crypto";
import { copyFileSync, readFileSync } from "node:fs";
import path from "node:path";
import type * as Quorate from "@quorate/client";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasChromium, launch } from "./lib/browser.js";
import { bundle } from "./lib/bundle.js";
import { Cluster } from "./lib/cluster.js";
import { program } from "./lib/paths.js";

declare const quorate: typeof Quorate;

describe.skipIf(!hasChromium)("a keyless edge", () => {
  const cluster = Cluster.forTests({ args: ["--nodes", "1", "--edges", "1"] });

  test("carries WebTransport", async () => {
    await cluster.admin("PATCH", "cluster/settings", { "edges.keys": "off" });
    const edge = cluster.nodes[1]!;
    // Browsers accept a certificate by its hash if it lasts at most two weeks.
    for (const command of [
      "cert ca other --cluster other",
      "cert node short --ca other --host 127.0.0.1 --days 7",
    ])
      execFileSync(program("quorate"), command.split(" "), {
        cwd: edge.dir,
        stdio: "pipe",
      });
    const pem = path.join(edge.dir, "short/client.pem");
    const { raw } = new X509Certificate(readFileSync(pem));
    const hash = [...createHash("sha256").update(raw).digest()];
    await cluster.kill(edge.name, "SIGTERM");
    copyFileSync(pem, path.join(edge.dir, "client.pem"));
    await cluster.restart(edge.name);

    const browser = await launch();
    onTestFinished(() => browser.close());
    const page = await browser.newPage({ bypassCSP: true });
    await page.goto(cluster.chat);
    await page.addScriptTag({
      content: await bundle(`export * from "@quorate/client"`, {
        format: "iife",
        globalName: "quorate",
      }),
    });
    const seen = await page.evaluate(
      async ({ server, app, key, hash }) => {
        const client = await quorate.connect({
          servers: [server],
          app,
          token: () => quorate.signToken({ app, key, user: "tom" }),
          attemptMillis: 60_000,
          webTransport: {
            headStartMillis: 600_000,
            serverCertificateHashes: [
              { algorithm: "sha-256", value: new Uint8Array(hash) },
            ],
          },
        });
        const { id } = await client.call("createConversation", {});
        await Promise.all(
          Array.from({ length: 20 }, () =>
            client.conversation(id).send(quorate.text("x".repeat(4000))),
          ),
        );
        const { messages } = await client.call("history", {
          conversation: id,
          limit: 50,
        });
        return `${messages.length} over ${client.transport} at ${client.node}`;
      },
      { server: edge.http, app: cluster.app.id, key: cluster.app.key, hash },
    );
    expect(seen).toBe("20 over webtransport at e1");
  });
});
