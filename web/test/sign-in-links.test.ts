// A sign-in link stays in the browser's history, so signing out must end it.
import { signToken } from "@quorate/client";
import { execFileSync } from "node:child_process";
import path from "node:path";
import type { Browser, Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import { program } from "./lib/paths.js";

describe.runIf(hasChromium)("sign-in links", () => {
  const cluster = Cluster.forTests({ env: { QUORATE_CHAT_PAGE: "true" } });
  let browser: Browser;

  beforeAll(async () => {
    browser = await launch();
    return () => browser.close();
  });

  const quorate = (line: string, env = {}) =>
    execFileSync(program("quorate"), line.split(" "), {
      encoding: "utf8",
      env: { ...env, QUORATE_PROFILE: path.join(cluster.dir, "profile.json") },
    }).trim();

  /** Opens a link in a browser of its own. */
  async function open(link: string, text: string | RegExp): Promise<Page> {
    const page = await browser.newPage({ locale: "en-GB" });
    await page.goto(link);
    await page.getByText(text).first().waitFor();
    expect(page.url()).not.toMatch(/token=|key=/);
    return page;
  }

  async function signOut(page: Page, text: string): Promise<void> {
    await page.getByRole("button", { name: "Sign out" }).click();
    await page.getByText(text).first().waitFor();
  }

  test("signing out of the chat ends the link in all browsers, and no other link", async () => {
    const [link, other] = [quorate("user link tom"), quorate("user link tom")];
    const first = await open(link, "On node");
    const second = await open(link, "On node");
    await signOut(first, "Ask for a new link");
    await second.getByText("Ask for a new link").waitFor();
    await open(link, /signed.* out/);
    await open(other, "On node");
  });

  test("it also ends a link whose token names no device", async () => {
    const { id: app, key } = cluster.app;
    const token = await signToken({ app, key, user: "ann" });
    const link = `${cluster.servers[0]}/chat/#app=${app}&user=ann&token=${token}`;
    await signOut(await open(link, "On node"), "Ask for a new link");
    await open(link, /signed.* out/);
  });

  test("a sign-out that reaches no node says so", async () => {
    const page = await browser.newPage({ locale: "en-GB" });
    await page.addInitScript(() => {
      // WebSocket is left, which Playwright can cut.
      Object.assign(globalThis, { WebTransport: undefined });
    });
    await page.routeWebSocket(/./, (socket) => socket.close());
    await page.goto(quorate("user link ben"));
    await signOut(page, "your link may still work");
  });

  test("the console takes a link that is opened while it loads", async () => {
    const { origin, pathname, hash } = new URL(quorate("console"));
    const page = await browser.newPage({ locale: "en-GB" });
    await page.addInitScript((hash) => {
      // This runs right after the first render, before React's passive effects.
      new MutationObserver((_, observer) => {
        if (!document.querySelector(".sign-in")) return;
        observer.disconnect();
        history.replaceState(null, "", hash);
        dispatchEvent(new HashChangeEvent("hashchange"));
      }).observe(document, { childList: true, subtree: true });
    }, hash);
    await page.goto(origin + pathname);
    await page.getByRole("button", { name: "Sign out" }).waitFor();
    expect(page.url()).not.toContain("key=");
  });

  test("signing out of the console ends the link, but not the operator's own key", async () => {
    const { key } = JSON.parse(
      quorate("operator key create ann --read-only --json"),
    ) as { key: string };
    for (const env of [{}, { QUORATE_OPERATOR_KEY: key }]) {
      const link = quorate("console", env);
      expect(link).not.toContain(key);
      await signOut(await open(link, "Sign out"), "No key?");
      await open(link, "wrong, revoked or expired");
    }
    const own = await open(
      `${cluster.servers[0]}/console/#key=${key}`,
      "Sign out",
    );
    await signOut(own, "Your link still works");
  });
});
