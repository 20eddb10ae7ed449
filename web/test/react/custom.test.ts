// What an app changes: message types, parts, actions and features. SCREENSHOTS=DIR keeps pictures.
import { text, type Draft } from "@quorate/client";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import { photograph, shows, stored, violations } from "./page.js";
import { Stage } from "./stage.js";

const custom = (data: string, plain?: string): Draft => ({
  elements: [
    { what: { case: "custom", value: { type: "order", data } } },
    ...(plain ? [{ what: { case: "text" as const, value: plain } }] : []),
  ],
});

describe.runIf(hasChromium)("an app's own kit", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const offline = (is: boolean) =>
    stage.page.evaluate((is) => window.setOffline(is), is);
  const menu = () => shows(stage.page, "dialog .qr-menu-item > :last-child");
  const labels = (selector: string) =>
    expect.poll(() =>
      stage.page
        .locator(selector)
        .evaluateAll((all) => all.map((one) => one.ariaLabel)),
    );

  test("a message type shows in the list, quotes, pins, announcements, search and forwards", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann, { custom: { withActions: true } });
    await bob.send("Hello");
    await shows(page, stored).toEqual(["Hello"]);
    const { id } = await bob.send(custom('{"id":7}'));
    await shows(page, ".order").toEqual(["No. 7"]);
    await shows(page, ".qr-preview").toEqual(["Bob: Order 7 of tea"]);
    await shows(page, ".qr-announcer p").toContain("Bob: Order 7 of tea");
    await ann.call("pinMessage", { id });
    await shows(page, ".qr-pinned-bar .qr-row-body > span").toEqual([
      "Order 7 of tea",
    ]);
    await page.locator(".order").click({ button: "right" });
    await page.getByRole("dialog").getByText("Reply", { exact: true }).click();
    await shows(page, ".qr-composer-note small").toEqual(["Order 7 of tea"]);

    await offline(true);
    await button("Attach").click();
    await button("Send order").click();
    await shows(page, ".qr-unsent .order").toEqual(["No. 4711"]);
    await shows(page, ".qr-unsent .qr-quote > span").toEqual([
      "Order 7 of tea",
    ]);
    await shows(page, ".qr-preview").toEqual(["Waiting: Order 4711 of tea"]);
    await shows(page, ".qr-unsent .qr-chip").toEqual(["Discard"]);
    await offline(false);
    await shows(page, ".qr-unsent").toEqual([]);
    await shows(page, ".qr-text").toEqual(["Hello"]);

    await page.getByText("No. 4711").click({ button: "right" });
    await menu().toContain("Order again");
    await menu().not.toContain("Edit");
    await button("Forward").click();
    await page.getByRole("dialog").getByText("Tea", { exact: true }).click();
    await page
      .getByRole("dialog")
      .getByRole("button", { name: "Forward" })
      .click();
    await shows(page, ".qr-forwarded + .order").toEqual(["No. 4711"]);
    await button("Search this chat").click();
    await page
      .getByRole("searchbox", { name: "Search this chat" })
      .fill("4711");
    await shows(page, ".qr-snippet").toEqual(
      Array(2).fill("Order 4711 of tea"),
    );
    expect(await violations(page)).toEqual([]);
  });

  test("invalid data shows as its plain form, or as unknown", async () => {
    const [ann, bob] = await stage.group();
    await bob.send(custom("null", "An order"));
    await bob.send(custom("{"));
    const page = await stage.show(ann, { custom: {} });
    await shows(page, stored).toEqual(["An order"]);
    await shows(page, ".qr-preview").toEqual([
      "Bob: This message cannot be shown here",
    ]);
    await shows(page, ".order").toEqual([]);
  });

  test("a flat row of parts keeps quotes, reactions, threads, ticks and actions, also while unsent", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await bob.send("Tea?");
    await bob.send({ ...text("Green"), thread: id });
    await bob.call("react", { id, emoji: "🎉" });
    const page = await stage.show(ann, {
      custom: { components: "flat", withActions: true },
    });
    await shows(page, ".flat .qr-chip").toEqual(["🎉 1", "1 reply"]);
    await page.locator(".flat").hover();
    await labels(".qr-toolbar > button").toEqual([
      "React",
      "Reply",
      "Star",
      "More actions",
    ]);
    await button("Reply").click();
    await offline(true);
    await page.getByRole("textbox", { name: "Ask us" }).fill("Yes");
    await button("Send").click();
    await shows(page, ".flat[data-unsent] .qr-text").toEqual(["Yes"]);
    await shows(page, ".qr-item:has([data-unsent]) .qr-chip").toEqual([
      "Edit",
      "Discard",
    ]);
    await offline(false);
    await shows(page, ".flat[data-own] .qr-status").toHaveLength(1);
    await shows(page, ".flat .qr-quote").toEqual(["BobTea?"]);
    await shows(page, ".qr-bubble").toEqual([]);
    await shows(page, ".slim").toEqual(["TeaYou: Yes"]);
    await page.locator(".flat").first().hover();
    await photograph(page, "flat");
    expect(await violations(page)).toEqual([]);
    await button("Chat options").click();
    await button("Close ticket").click();
    await shows(page, ".qr-toast").toEqual(["No ticket"]);
  });

  test("a view that was written for 0.5.0 loses no action on an unsent message", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann, { custom: { components: "released" } });
    await offline(true);
    await page.getByRole("textbox", { name: "Message" }).fill("Later");
    await button("Send").click();
    await shows(page, ".old").toEqual(["Later"]);
    await button("Discard").click();
    await shows(page, ".old").toEqual([]);
    await offline(false);
  });

  test("the header and the composer take further buttons", async () => {
    const [ann] = await stage.group();
    await stage.show(ann, { custom: { components: "buttons" } });
    await labels(".qr-header button").toEqual(
      expect.arrayContaining(["Listing", "Search this chat"]),
    );
    await labels(".qr-composer-bar button").toEqual(
      expect.arrayContaining(["Offer", "Send"]),
    );
  });

  test("what is off is not offered, also by keys, paste and drop", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await ann.send("Mine");
    await bob.call("react", { id, emoji: "🎉" });
    const page = await stage.show(ann, {
      custom: { features: { default: false, replies: true } },
    });
    const field = page.getByRole("textbox", { name: "Message" });
    await page.locator(".qr-bubble").click({ button: "right" });
    await shows(page, "dialog button").toEqual(["Reply"]);
    await page.keyboard.press("Escape");
    await labels(".qr-root .qr-icon-button:visible").toEqual([
      "List options",
      "Reply",
      "Send",
    ]);
    await shows(page, "[role=tab]").toEqual(["Chats", "Settings"]);
    await shows(page, ".qr-status, .qr-search, input[type=file]").toEqual([]);
    await button("🎉 1").click();
    await page.getByRole("dialog").getByText("Bob", { exact: true }).waitFor();
    await page.keyboard.press("Escape");

    await field.press("ArrowUp");
    await field.evaluate((input) => {
      const data = new DataTransfer();
      data.items.add(new File(["tea"], "tea.txt"));
      const init = { bubbles: true, cancelable: true };
      input.dispatchEvent(
        new ClipboardEvent("paste", { ...init, clipboardData: data }),
      );
      input.dispatchEvent(
        new DragEvent("drop", { ...init, dataTransfer: data }),
      );
    });
    await field.pressSequentially(":tada: @Bob");
    await shows(page, "[role=option], .qr-tray li, .qr-composer-note").toEqual(
      [],
    );
    await field.press("Enter");
    await shows(page, stored).toEqual(["Mine", ":tada: @Bob"]);
    await shows(page, ".qr-at").toEqual([]);
  });

  test("a private chat with an official account has its name, a menu, and no polls or threads", async () => {
    const ann = await stage.user("Ann");
    await stage.api("create_conversation", {
      id: "shop",
      name: "Tea shop",
      kind: "KIND_SYSTEM",
    });
    const { id } = await ann.call("openAccountChat", { account: "shop" });
    await ann.conversation(id).send("Hello");
    await stage.api("send_message", { conversation: id, text: "Welcome" });
    const page = await stage.show(ann.conversation(id), { custom: {} });
    await shows(page, ".qr-post-header > b").toEqual(["Tea shop"]);
    await page.locator(".qr-system").click({ button: "right" });
    await menu().toContain("Reply");
    await menu().not.toContain("Reply in thread");
    await page.keyboard.press("Escape");
    await photograph(page, "account");
    await button("Attach").click();
    await menu().toEqual(["Attach files"]);
    await page.keyboard.press("Escape");
  });

  test("a complete shortcode becomes its emoji, with one Enter", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann, { custom: {} });
    const field = page.getByRole("textbox", { name: "Message" });
    await field.pressSequentially("thanks :+1: all `:tada:` 1:100:2 :nope:\n");
    await shows(page, stored).toEqual([
      expect.stringMatching(/^thanks 👍\ufe0f? all `:tada:` 1:100:2 :nope:$/u),
    ]);
    await field.pressSequentially("done :tada:\n");
    await shows(page, stored).toContain("done 🎉");
  });

  test.for([
    "main { opacity: 0 }",
    "main { visibility: hidden }",
    "main { scale: 0 }",
    ".qr-conversation { max-height: 0; overflow: hidden }",
    "main { position: fixed; width: 100%; translate: 100vw }",
    "#cover { position: fixed; z-index: 9; inset: 0; background: white }",
  ])("nothing is read under %s", async (content) => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann, { custom: {} });
    await page.getByText("No messages yet").last().waitFor();
    await page.evaluate(() =>
      document.body.append(
        Object.assign(document.createElement("div"), { id: "cover" }),
      ),
    );
    const style = await page.addStyleTag({ content });
    const reveal = () => style.evaluate((one: Element) => one.remove());
    onTestFinished(reveal);
    await bob.send("Psst");
    const unread = async () =>
      (await ann.client.call("listChats", {})).chats[0]!.unread;
    // The open chat gets its badge once it has stayed unread for longer than reading takes.
    await shows(page, ".qr-badge").toEqual(["1"]);
    expect(await unread()).toBe(1n);
    await reveal();
    await expect.poll(unread).toBe(0n);
  });
});
