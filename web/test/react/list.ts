import { text, type Conversation, type Sent } from "@quorate/client";
import { expect, test } from "vitest";
import { onScreen, scrollUntil, shows, visibleTexts } from "./page.js";
import { fill, nth, type Stage } from "./stage.js";

/** Returns the texts of the messages that have a read receipt. */
async function readOf(sender: Conversation, sent: Sent[]): Promise<string[]> {
  const { receipts } = await sender.call("getReceipts", {
    ids: sent.map(({ id }) => id),
  });
  return receipts
    .filter(({ read }) => read > 0)
    .map(({ seq }) => nth(Number(seq)));
}

/** Scrolling, and what counts as read. */
export function listTests(stage: Stage): void {
  test("scrolling loads older pages, and nothing moves the view", async () => {
    const [ann, bob] = await stage.group();
    const sent = await fill(bob, 1, 200);
    await ann.markRead(200n);
    const page = await stage.show(ann);
    await onScreen(page).toContain(nth(200));
    expect(await scrollUntil(page, -250, 80)).toEqual([]);
    expect(await page.locator(".qr-item").count()).toBeLessThan(50);

    const top = async () =>
      (await page.locator('[data-seq="82"]').boundingBox())!.y;
    const before = await top();
    await ann.call("hideMessages", { ids: [sent[65]!.id, sent[150]!.id] });
    await fill(bob, 201, 201);
    await shows(page, "[role=log] p").toEqual([`Bob: ${nth(201)}`]);
    await expect.poll(top).toBeCloseTo(before, -0.5);

    await page.getByRole("button", { name: "Jump to latest" }).click();
    await onScreen(page).toContain(nth(201));
    await fill(bob, 202, 230);
    await onScreen(page).toContain(nth(230));
  });

  test("a chat opens at its first unread message, and only what was on screen is read", async () => {
    const [ann, bob] = await stage.group();
    const sent = (await fill(bob, 1, 160)).slice(60);
    await ann.markRead(70n);
    const page = await stage.show(ann);
    await expect.poll(() => readOf(bob, sent)).toContain(nth(74));
    await shows(page, ".qr-unread + .qr-item .qr-text").toEqual([nth(71)]);
    const visible = await visibleTexts(page);
    expect(visible).toContain(nth(71));
    expect(visible).toEqual(expect.arrayContaining(await readOf(bob, sent)));
    const { chats } = await ann.client.call("listChats", {});
    expect([nth(70), ...visible]).toContain(nth(Number(chats[0]!.readSeq)));

    await shows(page, ".qr-badge, .qr-count").toHaveLength(2);
    expect(await scrollUntil(page, 250, 160)).toEqual([]);
    await expect
      .poll(
        async () => (await ann.client.call("listChats", {})).chats[0]!.unread,
      )
      .toBe(0n);
    await shows(page, ".qr-badge").toEqual([]);
  });

  test("a hidden or offline page reads nothing, and does not scroll past what it has missed", async () => {
    const [ann, bob] = await stage.group();
    const first = await fill(bob, 1, 1);
    const page = await stage.show(ann);
    await expect.poll(() => readOf(bob, first)).toHaveLength(1);
    const hide = (value: boolean) =>
      page.evaluate((value) => {
        Object.defineProperty(document, "hidden", {
          value,
          configurable: true,
        });
        document.dispatchEvent(new Event("visibilitychange"));
      }, value);
    await hide(true);
    const sent = await fill(bob, 2, 40);
    await shows(page, "[role=log] p").toContain(`Bob: ${nth(40)}`);
    await page.waitForTimeout(800); // time in which it could go wrong
    const whileHidden = await readOf(bob, sent);
    await hide(false);
    expect(whileHidden).toEqual([]);
    await expect.poll(() => readOf(bob, sent)).toContain(nth(2));
    expect(await readOf(bob, sent)).not.toContain(nth(40));

    await page.locator(".qr-scroller").press("End");
    await expect.poll(() => readOf(bob, sent)).toContain(nth(40));
    await page.evaluate(() => window.setOffline(true));
    await shows(page, ".qr-subtitle").toEqual(["Connecting…"]);
    const missed = await fill(bob, 41, 80);
    await page.evaluate(() => window.setOffline(false));
    await expect.poll(() => readOf(bob, missed)).toContain(nth(42));
    await shows(page, "[role=log] p").toContain(`Bob: ${nth(80)}`);
    await onScreen(page).toContain(nth(41));
    expect(await readOf(bob, missed)).not.toContain(nth(80));
  });

  test("a quote and a search result lead to old messages, and sending leads back", async () => {
    const [ann, bob] = await stage.group();
    const sent = await fill(bob, 1, 400);
    await ann.markRead(
      (await bob.send({ ...text("Remember?"), replyTo: sent[99]!.id })).seq,
    );
    const page = await stage.show(ann);
    await page.locator(".qr-quote").click();
    await onScreen(page).toContain(nth(100));
    await page.getByRole("searchbox").fill("#250.");
    await shows(page, ".qr-result mark").toEqual(["#250."]);
    await page.locator(".qr-result").click();
    await onScreen(page).toContain(nth(250));
    await page.locator("textarea").fill("I do");
    await page.keyboard.press("Enter");
    await onScreen(page).toEqual(expect.arrayContaining(["Remember?", "I do"]));
    // Neither StrictMode nor the change of user has left a client behind.
    await expect.poll(() => page.evaluate(() => window.openSockets())).toBe(1);
  });
}
