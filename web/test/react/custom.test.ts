// What an app changes: message types, parts, actions and features. SCREENSHOTS=DIR keeps pictures.
import { Preset, text, type Draft } from "@quorate/client";
import {
  afterEach,
  beforeAll,
  describe,
  expect,
  onTestFinished,
  test,
} from "vitest";
import { hasChromium } from "../lib/browser.js";
import { fakeAlerts, setFocused } from "./alerts.js";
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
  beforeAll(() =>
    stage.page.evaluate(() =>
      document.body.append(
        Object.assign(document.createElement("div"), { id: "cover" }),
      ),
    ),
  );
  afterEach(() => offline(false));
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

  test("a summary, a view or an action that fails or loads costs no message", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann, { custom: { withActions: true } });
    for (const id of [-1, -2, -3, -4])
      await bob.send(custom(`{"id":${id}}`, "Plain"));
    await shows(page, `${stored}, .order`).toEqual([
      "Plain",
      "Order -2 of tea",
      "Order -3 of tea",
      "No. -4",
    ]);
    await page.locator(".order").click({ button: "right" });
    await menu().toContain("Forward");
    await shows(page, ".qr-toast").toEqual(["No actions"]);
    await page.keyboard.press("Escape");
    await shows(page, ".order").toEqual(["No. -4"]);
  });

  test("the clipboard and a notification get a message type's summary, and not its hidden text", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann, { custom: {} });
    const order = custom('{"id":7}', "Hidden");
    await bob.send(order);
    await page
      .context()
      .grantPermissions(["clipboard-read", "clipboard-write"]);
    await page.locator(".order").click({ button: "right" });
    await page.getByRole("dialog").getByText(/^Copy/).click();
    await expect
      .poll(() => page.evaluate(() => navigator.clipboard.readText()))
      .toBe("Order 7 of tea");

    const alerts = await fakeAlerts(page);
    await page.getByRole("tab", { name: "Settings" }).click();
    await page.getByLabel("Show desktop notifications").click();
    onTestFinished(() => setFocused(page, true));
    await setFocused(page, false);
    // Nothing shows when the message stream has begun.
    await expect
      .poll(
        async () => {
          await bob.send(order);
          return alerts.evaluate(({ shown }) => shown[0]);
        },
        { interval: 1000 },
      )
      .toBe("Tea/Bob: Order 7 of tea");
  });

  test.for([true, false])(
    "search and profiles lead to new chats and groups: %s",
    async (on) => {
      const [ann, bob] = await stage.group();
      const { id } = await bob.client.call("createConversation", {
        name: "Coffee",
        preset: Preset.PUBLIC,
      });
      const { user } = bob.client;
      await bob.send(`Ask ${user} about ${id}`);
      const features = { directory: on, newChat: on };
      let page = await stage.show(ann, { custom: { features } });
      await page.locator("button.qr-sender").click();
      await button("Block").waitFor();
      await shows(page, ".qr-profile-actions .qr-primary").toHaveLength(+on);
      await page.keyboard.press("Escape");
      page = await stage.show(ann, {
        custom: { features: { ...features, profiles: false } },
      });
      for (const [query, section] of [
        [id, "Discover"],
        [user, "People"],
      ]) {
        await page.getByRole("searchbox").fill(query!);
        await shows(page, ".qr-snippet mark").not.toEqual([]);
        await shows(page, ".qr-section-title").toEqual(
          on ? [section, "Messages"] : ["Messages"],
        );
      }
    },
  );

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

  test.for(["released", "releasedWrapper", "releasedStrict"] as const)(
    "the view %s, which was written for 0.5.0, shows only sent messages",
    async (components) => {
      const [ann] = await stage.group();
      const page = await stage.show(ann, { custom: { components } });
      await offline(true);
      await page.getByRole("textbox", { name: "Message" }).fill("Later");
      await button("Send").click();
      await shows(page, ".qr-unsent .qr-text").toEqual(["Later"]);
      await shows(page, ".qr-item .qr-chip").toEqual(["Edit", "Discard"]);
      await shows(page, ".old").toEqual([]);
      await offline(false);
      await shows(page, ".old .qr-text").toEqual(["Later"]);
      await shows(page, ".qr-unsent").toEqual([]);
    },
  );

  test("a frame without the actions on an unsent message gets them below it", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann, {
      custom: { components: "withoutActions" },
    });
    await offline(true);
    await page.getByRole("textbox", { name: "Message" }).fill("Later");
    await button("Send").click();
    await shows(page, ".flat").toEqual(["Later"]);
    await button("Discard").click();
    await shows(page, ".flat").toEqual([]);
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

  test("an unsent message offers no edit, and a forward asks for no receipts, if those are off", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Tea?");
    const page = await stage.show(ann, {
      custom: { features: { edit: false, receipts: false } },
    });
    await page.locator(".qr-bubble").click({ button: "right" });
    await page
      .getByRole("dialog")
      .getByText("Forward", { exact: true })
      .click();
    await page.getByRole("dialog").getByRole("checkbox").first().check();
    await page.getByRole("dialog").locator(".qr-primary").click();
    await shows(page, stored).toEqual(["Tea?", "Tea?"]);
    const { messages } = await ann.call("history", {});
    expect(messages.map((one) => one.asksReceipts)).toEqual([false, false]);
    await shows(page, "dialog[open]").toEqual([]);

    await offline(true);
    await page.getByRole("textbox", { name: "Message" }).fill("Later");
    await button("Send").click();
    await button("Discard").waitFor();
    expect(await button("Edit").count()).toBe(0);
    await button("Discard").click();
  });

  test("only the time of a scheduled message of the app's type can be changed", async () => {
    const [ann] = await stage.group();
    await ann.schedule(
      custom('{"id":7}', "Order 7"),
      new Date(Date.now() + 9e8),
    );
    const page = await stage.show(ann, { custom: {} });
    await button("1 scheduled message").click();
    await button("Change").click();
    await button("Save").waitFor();
    expect(await page.locator("dialog textarea").count()).toBe(0);
    await page.keyboard.press("Escape");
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
    // The unknown code must be no emoji's keyword either, or Enter would pick that suggestion once it has loaded.
    await field.pressSequentially("thanks :+1: all `:tada:` 1:100:2 :zzqx:\n");
    await shows(page, stored).toEqual([
      expect.stringMatching(/^thanks 👍\ufe0f? all `:tada:` 1:100:2 :zzqx:$/u),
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
    "#cover { position: fixed; z-index: 9; inset: 0; background: #fffffff5 }",
    "#cover { position: fixed; z-index: 9; inset: 0; background: linear-gradient(red, blue) }",
  ])("nothing is read under %s", async (content) => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann, { custom: {} });
    await page.getByText("No messages yet").last().waitFor();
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

  test.for(["transparent", "#0008", "oklch(0 0 0 / 0.5)"])(
    "a message is read through a cover that is %s",
    async (background) => {
      const [ann, bob] = await stage.group();
      const page = await stage.show(ann, { custom: {} });
      const style = await page.addStyleTag({
        content: `#cover { position: fixed; z-index: 9; inset: 0; background: ${background} }`,
      });
      onTestFinished(() => style.evaluate((one: Element) => one.remove()));
      const { seq } = await bob.send("Psst");
      await expect
        .poll(async () => (await ann.client.call("listChats", {})).chats[0])
        .toMatchObject({ readSeq: seq });
    },
  );
});
