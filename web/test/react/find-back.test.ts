// The browser's Back button, with and without an app's router.
import type { Conversation } from "@quorate/client";
import { describe, expect, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import type { Setup } from "./find-app.js";
import { reloadPage, shows } from "./page.js";
import { Stage } from "./stage.js";

describe.runIf(hasChromium)("the Back button", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const back = () => stage.page.goBack({ waitUntil: "commit" });
  /** Polls how many of the site's entries lie before the current one. */
  const entries = () =>
    expect.poll(() => stage.page.evaluate("navigation.currentEntry.index"));
  /** Polls the numbers of open chats, panels and dialogs. */
  const open = () =>
    expect.poll(() =>
      Promise.all(
        [".qr-conversation", ".qr-panel", "dialog"].map((selector) =>
          stage.page.locator(selector).count(),
        ),
      ),
    );
  let site = "";

  /** Comes to the page from another site. */
  async function arrive(chat: Conversation, setup: Setup, hash = "") {
    site ||= stage.page.url();
    await stage.page.goto("about:blank");
    await stage.page.goto(site + hash);
    return stage.show(chat, { setup });
  }

  async function openAll(): Promise<void> {
    await stage.page.locator(".qr-chat-row", { hasText: "Tea" }).click();
    await button("Search this chat").click();
    await button("New chat").click();
    await open().toEqual([1, 1, 1]);
    await entries().toBe(3);
  }

  test.each(["kit", "state", "hash", "router"] as const)(
    "fault 14: Back closes the dialog, the panel and then the chat, which the %s holds",
    async (owner) => {
      const [ann] = await stage.group();
      await ann.client.call("createConversation", { name: "Cake" });
      const page = await arrive(ann, { owner });
      await openAll();
      for (const left of [
        [1, 1, 0],
        [1, 0, 0],
        [0, 0, 0],
      ]) {
        await back();
        await open().toEqual(left);
      }
      await entries().toBe(0);

      // Closing by other means leaves no entries, nor does a switch of chats with an open panel.
      const routed = owner === "hash" || owner === "router";
      await openAll();
      await page
        .getByRole("dialog")
        .getByRole("button", { name: "Close" })
        .click();
      await open().toEqual([1, 1, 0]);
      await entries().toBe(2);
      await page.locator(".qr-chat-row", { hasText: "Cake" }).click();
      await shows(page, ".qr-title").toEqual(["Cake"]);
      await entries().toBe(routed ? 2 : 1);
      if (routed) {
        await back();
        await shows(page, ".qr-title").toEqual(["Tea"]);
        await entries().toBe(1);
      } else {
        await page.locator("textarea").press("Escape");
        await entries().toBe(0);
      }
    },
  );

  test.each(["hash", "router"] as const)(
    "fault 14: from a link to a chat, Back shows the list before it leaves, with the %s",
    async (owner) => {
      const [ann] = await stage.group();
      const page = await arrive(ann, { owner }, `#${ann.id}`);
      await open().toEqual([1, 0, 0]);
      await entries().toBe(1);
      await back();
      await open().toEqual([0, 0, 0]);
      await back();
      await expect.poll(() => page.url()).toBe("about:blank");
    },
  );

  test("from a link to a chat, a second Back leaves even before the kit's timers have run", async () => {
    const [ann] = await stage.group();
    const page = await arrive(ann, { owner: "router" }, `#${ann.id}`);
    await open().toEqual([1, 0, 0]);
    await entries().toBe(1);
    // Timers stall once the router navigates to the list.
    await page.evaluate(`{
      const { pushState } = history;
      history.pushState = (...values) => {
        pushState.apply(history, values);
        window.setTimeout = () => 0;
      };
    }`);
    await back();
    await open().toEqual([0, 0, 0]);
    await back();
    await expect.poll(() => page.url()).toBe("about:blank");
  });

  test("a reload leaves no dead entries", async () => {
    const [ann] = await stage.group();
    for (const [owner, left] of [
      ["kit", 0],
      ["hash", 1],
    ] as const) {
      const page = await arrive(ann, { owner });
      await openAll();
      await reloadPage(page);
      await stage.show(ann, { setup: { owner } });
      await open().toEqual([left, 0, 0]);
      await entries().toBe(left);
      if (left) await back();
      await open().toEqual([0, 0, 0]);
      await entries().toBe(0);
    }
  });

  test("layers that close while the page is leaving do not cancel its navigation", async () => {
    const [ann, bob] = await stage.group();
    const page = await arrive(ann, { owner: "kit" });
    await openAll();
    const { user } = bob.client;
    const view = { user, options: await stage.options(user), conversation: "" };
    const closed = page.waitForEvent(
      "console",
      (line) => line.text() === "closed",
    );
    await page.route("**/sign-in", async (route) => {
      await closed;
      await route.fulfill({
        contentType: "text/html",
        body: '<link rel="icon" href="data:,">',
      });
    });
    await page.evaluate((view) => {
      setTimeout(() => {
        location.href = "/sign-in";
        window.show(view); // another user, so everything closes
        // The response waits, to give a traversal time to cancel it.
        setTimeout(() => console.log("closed"), 1000);
      });
    }, view);
    await expect.poll(() => page.url()).toBe(`${site}sign-in`);
  });

  test("the entries follow the layers again if the page has stayed", async () => {
    const [ann] = await stage.group();
    const page = await arrive(ann, { owner: "kit" });
    await openAll();
    await page.evaluate(() => dispatchEvent(new Event("beforeunload")));
    await page.keyboard.press("Escape");
    await open().toEqual([1, 1, 0]);
    await entries().toBe(2);
  });

  test("an embedded widget leaves the history alone", async () => {
    const [ann] = await stage.group();
    const page = await arrive(ann, { owner: "kit", backButton: false });
    await page.locator(".qr-chat-row").click();
    await button("Search this chat").click();
    await button("New chat").click();
    await open().toEqual([1, 1, 1]);
    await back();
    await expect.poll(() => page.url()).toBe("about:blank");
  });
});
