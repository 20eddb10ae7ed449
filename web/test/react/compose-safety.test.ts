// What the user writes stays in order and in step across tabs, and is gone when it should be.
import { text, textOf, type Conversation } from "@quorate/client";
import type { Page } from "playwright-core";
import { afterEach, describe, expect, onTestFinished, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import { sample } from "../lib/photos.js";
import { drawPicture, messagesOf, pick, warns } from "./media-page.js";
import { reloadPage, shows } from "./page.js";
import { Stage } from "./stage.js";

describe.runIf(hasChromium)("what the user has written", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const input = (page = stage.page) => page.locator(".qr-main textarea");
  const typed = (page: Page) => expect.poll(() => input(page).inputValue());
  const send = async (text: string) => {
    await input().fill(text);
    await input().press("Enter");
  };
  const offline = (cut: boolean, page = stage.page) =>
    page.evaluate((cut) => window.setOffline(cut), cut);
  afterEach(() => offline(false));
  const records = ({ client: { user } }: Conversation) =>
    expect.poll(() =>
      stage.page.evaluate((user) => window.readKitRecords(user), user),
    );
  const showToolbar = () =>
    stage.page.locator('[data-seq="1"] .qr-meta button').click();
  const focus = (page: Page) =>
    page.evaluate(() => dispatchEvent(new Event("focus")));
  /** Keeps photos from being decoded, until the page is reloaded. */
  const stallPhotos = () =>
    stage.page.evaluate(() => {
      window.createImageBitmap = () => new Promise<ImageBitmap>(() => {});
    });

  /** Opens a chat in two tabs. The second is offline, and has typed "Tea". */
  async function twoTabs() {
    const [ann, bob] = await stage.group();
    const { user } = ann.client;
    const first = await stage.show(ann);
    const second = await first.context().newPage();
    onTestFinished(() => second.close());
    await second.goto(first.url());
    const options = await stage.options(user);
    await second.evaluate((view) => window.show(view), {
      user,
      options,
      conversation: ann.id,
    });
    await typed(second).toBe("");
    await second.locator(".qr-chat-row").waitFor(); // only a listed chat's draft is saved
    await offline(true, second);
    await input(second).fill("Tea");
    return { ann, bob, first, second };
  }

  test("a tab that gets the focus while it saves takes the other's text", async () => {
    const { ann, first, second } = await twoTabs();
    await records(ann).toContain("Tea");
    await input(first).fill("Tea at five");
    await records(ann).toContain("Tea at five");
    await second.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: true });
      document.dispatchEvent(new Event("visibilitychange"));
      dispatchEvent(new Event("focus"));
    });
    await typed(second).toBe("Tea at five");
  });

  test("two tabs share a draft, and a late save of one does not replace the other's text", async () => {
    const { ann, bob, first, second } = await twoTabs();
    await second.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: true });
      document.dispatchEvent(new Event("visibilitychange"));
    });
    await records(ann).toContain("savingMillis");
    await offline(true);
    await focus(first);
    await typed(first).toBe("Tea");
    await input().fill("Tea at five");
    await records(ann).toContain("Tea at five");

    await offline(false, second);
    await bob.send("Well?");
    await second.locator('[data-seq="1"]').waitFor();
    await expect
      .poll(
        async () => (await ann.client.call("listChats", {})).chats[0]?.draft,
      )
      .toBe("Tea");
    await focus(second);
    await typed(second).toBe("Tea at five");

    await input().press("Enter");
    await offline(false);
    await messagesOf(bob, 2);
    await records(ann).not.toContain("Tea");
    await focus(second);
    await typed(second).toBe("");
  });

  test("a text and a file wait for photos that are being scaled, also across a reload", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    await stallPhotos();
    await pick(page, await drawPicture(page, "a.jpg", 60, 40));
    await send("one");
    await send("two");
    const buffer = Buffer.from("milk");
    await pick(page, { name: "list.txt", mimeType: "text/plain", buffer });
    await send("three");
    await send("four");
    const texts = ["one", "two", "three", "four"];
    await shows(page, ".qr-tray-caption").toEqual(
      texts.map((text) => `Not sent yet: ${text}`),
    );
    await expect.poll(() => warns(page)).toBe(false);
    await records(ann).toContain("later");
    await records(ann).not.toContain('"text":"four"');
    await reloadPage(page);
    await stage.show(ann);
    expect((await messagesOf(bob, 4)).map(textOf)).toEqual(texts);
  });

  test("a text does not wait for the answer about a photo that cannot be stripped", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const decoder = await page.evaluateHandle(() => {
      const decode = createImageBitmap;
      let fail = () => {};
      const failed = new Promise<void>((resolve) => (fail = resolve));
      window.createImageBitmap = async () => {
        await failed;
        window.createImageBitmap = decode;
        throw new Error("unknown format");
      };
      return { fail };
    });
    const name = "151x101.heic";
    await pick(page, { name, mimeType: "image/heic", buffer: sample(name) });
    await send("one");
    await send("two");
    await decoder.evaluate(({ fail }) => fail());
    await messagesOf(bob, 1);
    await button("Send it anyway").click();
    expect((await messagesOf(bob, 2)).map(textOf)).toEqual(["two", "one"]);
    await shows(page, ".qr-tray-caption").toEqual([]);
  });

  test("a disappearing message cannot be forwarded", async () => {
    const [ann, bob] = await stage.group();
    await bob.send({ ...text("4711"), disappearSeconds: 3600 });
    await stage.show(ann);
    await showToolbar();
    await button("More actions").click();
    await button("Delete for me").waitFor();
    expect(await button("Forward").count()).toBe(0);
  });

  test("the browser asks before it unloads a forward that waits for a connection", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Tea?");
    const page = await stage.show(ann);
    await showToolbar();
    await button("More actions").click();
    await button("Forward").click();
    await page.getByRole("checkbox", { name: "Tea" }).click();
    await offline(true);
    await button("Forward").click();
    await expect.poll(() => warns(page)).toBe(true);
    await offline(false);
    await messagesOf(bob, 2);
    await expect.poll(() => warns(page)).toBe(false);
  });

  test("clearing the store removes drafts and files, and a closed provider writes none again", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    await input().fill("Secret");
    await pick(page, await drawPicture(page, "a.jpg", 60, 40));
    await expect.poll(() => warns(page)).toBe(false);
    await records(ann).toContain("Secret");
    await stage.show(bob);
    await page.evaluate((user) => window.clearStore(user), ann.client.user);
    await expect.poll(() => page.evaluate(() => window.openSockets())).toBe(1);
    await records(ann).toBe("[]");
  });

  // This comes last, because the page keeps its clock.
  test("a disappearing message leaves the reply, the pins and the store while offline", async () => {
    const [ann, bob] = await stage.group();
    await stage.page.clock.install();
    const page = await stage.show(ann);
    const { id } = await bob.send({ ...text("4711"), disappearSeconds: 3600 });
    await ann.call("pinMessage", { id });
    await page.locator(".qr-pinned-bar").waitFor();
    await page.locator('[data-seq="1"]').waitFor(); // the pins can load before the timeline
    await offline(true);
    await showToolbar();
    await button("Reply").click();
    await input().fill("Thanks");
    await records(ann).toContain(id);
    await page.clock.fastForward("01:01:00");
    await page.locator(".qr-pinned-bar").waitFor({ state: "detached" });
    await shows(page, ".qr-composer-note").toEqual([]);
    await records(ann).not.toContain(id);
    await typed(page).toBe("Thanks");
  });
});
