// What users of other messengers expect: keys, the clipboard, marks for unsent work, ticks and alerts.
import {
  Notify,
  Preset,
  connect,
  text,
  textOf,
  type Conversation,
} from "@quorate/client";
import { afterEach, describe, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { hasChromium } from "../lib/browser.js";
import { fakeAlerts, setFocused } from "./alerts.js";
import { drawPicture, messagesOf, pick } from "./media-page.js";
import {
  photograph,
  pictures,
  reloadPage,
  shows,
  stored,
  violations,
} from "./page.js";
import { Stage, fill } from "./stage.js";

describe.runIf(hasChromium)("habits", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const tab = (name: string) => stage.page.getByRole("tab", { name }).click();
  const input = (area = "main") => stage.page.locator(`.qr-${area} textarea`);
  const typed = (area?: string) => expect.poll(() => input(area).inputValue());
  const type = (text: string) => stage.page.keyboard.type(text);
  const press = (key: string) => stage.page.keyboard.press(key);
  const sees = (selector: string) => shows(stage.page, selector);
  const options = () => sees("[role=option] bdi");
  const message = (seq: number) =>
    stage.page.locator(`[data-seq="${seq}"] .qr-text`);
  const offline = (cut: boolean) =>
    stage.page.evaluate((cut) => window.setOffline(cut), cut);
  const focusWindow = (focused: boolean) => setFocused(stage.page, focused);
  afterEach(() => Promise.all([offline(false), focusWindow(true)]));
  const records = ({ client: { user } }: Conversation) =>
    expect.poll(() =>
      stage.page.evaluate((user) => window.readKitRecords(user), user),
    );
  const unread = async ({ client }: Conversation) =>
    (await client.call("listChats", {})).chats[0]!.unread;
  async function inspect(name: string) {
    expect(await violations(stage.page)).toEqual([]);
    await photograph(stage.page, `habits-${name}`);
  }
  async function pair(): Promise<[Conversation, Conversation]> {
    const [ann, bob] = await Promise.all([
      stage.user("Ann"),
      stage.user("Bob"),
    ]);
    const { id } = await ann.call("openPair", { user: bob.user });
    await ann.conversation(id).send("Hello");
    return [ann.conversation(id), bob.conversation(id)];
  }
  const onDevice = async ({ client }: Conversation, platform = "web") => ({
    ...(await stage.options(client.user)),
    device: crypto.randomUUID(),
    platform,
  });

  test("a waiting and a refused message show in the list, even once the chat has left it", async () => {
    const [ann, bob] = await stage.group();
    const { user } = bob.client;
    const page = await stage.show(bob);
    await offline(true);
    await input().fill("On my way");
    await press("Enter");
    await press("Escape");
    await sees(".qr-preview").toEqual(["Waiting: On my way"]);
    await expect
      .poll(() => page.evaluate((user) => window.countUnsent(user), user))
      .toBe(1);
    await reloadPage(page);
    await stage.api("mute", { conversation: ann.id, users: [user] });
    await offline(false);
    await stage.show(bob, { conversation: "" });
    await sees(".qr-preview").toEqual(["Not sent: On my way"]);
    await inspect("refused");
    await ann.call("removeMembers", { users: [user] });
    await sees(".qr-chat-row").toEqual([]);
    await button("Messages not sent").click();
    await page.getByText("A chat outside your list").waitFor();
    await inspect("refused-list");
    await page.locator("dialog .qr-row").click();
    await button("Discard").click();
    await sees(".qr-refused-bar").toEqual([]);
  });

  test("what is done offline shows at once, survives a reload, and is then sent", async () => {
    const [ann, bob] = await stage.group();
    await focusWindow(false);
    await bob.send("Tea?");
    const page = await stage.show(ann);
    await sees(".qr-badge").toEqual(["1"]);
    await message(1).waitFor();
    await input().press("Escape");
    await offline(true);
    await focusWindow(true);
    await page.locator(".qr-chat-row").click();
    await message(1).click({ button: "right" });
    await button("👍").click();
    await sees(".qr-reaction").toEqual(["👍 1"]);
    await sees(".qr-badge").toEqual([]);
    await button("Chat options").click();
    await button("Pin").click();
    await page.locator(".qr-chat-row .qr-icon-pin").waitFor();
    await expect
      .poll(() =>
        page.evaluate((user) => window.countActions(user), ann.client.user),
      )
      .toBe(3);
    await reloadPage(page);
    await offline(false);
    await stage.show(ann, { conversation: "" });
    await expect
      .poll(async () => (await ann.client.call("listChats", {})).chats)
      .toMatchObject([{ pinned: true, unread: 0n }]);
    expect((await messagesOf(bob, 1))[0]!.reactions).toMatchObject([
      { emoji: "👍" },
    ]);
  });

  test("an unsent message is edited in the composer, also if it is sent meanwhile", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    await offline(true);
    for (const text of ["Tee?", "At for"]) {
      await input().fill(text);
      await press("Enter");
    }
    const edit = (hasText: string) =>
      page
        .locator(".qr-unsent", { hasText })
        .getByRole("button", { name: "Edit" })
        .click();
    await edit("Tee?");
    await typed().toBe("Tee?");
    await inspect("edit-unsent");
    await input().fill("Tea?");
    await press("Enter");
    await sees(".qr-unsent .qr-text").toEqual(["Tea?", "At for"]);
    await typed().toBe("");
    await edit("At for");
    await input().fill("At four");
    await offline(false);
    await sees(stored).toEqual(["Tea?", "At for"]);
    await press("Enter");
    await sees(stored).toEqual(["Tea?", "At four"]);
    await typed().toBe("");
    const all = await messagesOf(bob, 2);
    expect(all.map((one) => one.editedMillis > 0n)).toEqual([false, true]);
  });

  test("an upload shows its progress, and discarding it ends its request", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const isPut = (request: { method(): string }) => request.method() === "PUT";
    let puts = 0;
    await page.route(/offset=/, (route) =>
      isPut(route.request()) && ++puts > 1 ? undefined : route.continue(),
    );
    onTestFinished(() => page.unrouteAll());
    const buffer = Buffer.alloc(2_000_000, 1);
    await pick(page, { name: "a.bin", mimeType: "application/zip", buffer });
    await button("Send").click();
    await expect.poll(() => puts).toBe(2);
    expect(
      Number(await page.locator(".qr-unsent progress").getAttribute("value")),
    ).toBeGreaterThan(0);
    await Promise.all([
      page.waitForEvent("requestfailed", isPut),
      button("Discard").click(),
    ]);
    await input().fill("Never mind");
    await button("Send").click();
    expect((await messagesOf(bob, 1)).map(textOf)).toEqual(["Never mind"]);
  });

  test("a photo that was shown is there offline after a reload, also in the gallery", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const { name, mimeType, buffer } = await drawPicture(
      page,
      "a.jpg",
      2000,
      1000,
    );
    const file = new File([new Uint8Array(buffer)], name, { type: mimeType });
    await bob.send({ elements: [await bob.upload(file)] });
    await pictures(page).toEqual([1440]);
    await offline(true);
    await reloadPage(page);
    await stage.show(ann);
    await pictures(page).toEqual([1440]);
    await button("a.jpg").click();
    await expect
      .poll(() =>
        page
          .locator(".yarl__slide_current img")
          .evaluate((img: HTMLImageElement) => img.naturalWidth),
      )
      .toBe(1440);
    await press("Escape");
  });

  test("a chat that is written in offline moves up, and can still be marked as read", async () => {
    const [ann, bob] = await stage.group();
    await focusWindow(false);
    await bob.send("Tea?");
    const other = await ann.client.call("createConversation", {
      name: "Other",
      preset: Preset.WORK,
    });
    await ann.client.conversation(other.id).send("Later");
    const page = await stage.show(ann);
    await sees(".qr-chat-title").toEqual(["Other", "Tea"]);
    await message(1).waitFor();
    await offline(true);
    await input().fill("Yes");
    await press("Enter");
    await press("Escape");
    await sees(".qr-chat-title").toEqual(["Tea", "Other"]);
    await sees(".qr-badge").toEqual(["1"]);
    await page.locator(".qr-chat-row").first().click({ button: "right" });
    await button("Mark as read").click();
    await sees(".qr-badge").toEqual([]);
    await page.locator(".qr-chat-row").first().click();
    await button("Discard").click(); // sending would also mark the chat as read
    await expect
      .poll(() =>
        page.evaluate((user) => window.countUnsent(user), ann.client.user),
      )
      .toBe(0);
    await reloadPage(page);
    await offline(false);
    await stage.show(ann, { conversation: "" });
    await expect
      .poll(
        async () =>
          (await ann.client.call("listChats", { conversations: [ann.id] }))
            .chats,
      )
      .toMatchObject([{ readSeq: 1n }]);
  });

  test("a draft from before another device's draft gives way without an error", async () => {
    const [ann] = await stage.group();
    await stage.show(ann);
    const saved = async () =>
      (await ann.client.call("listChats", {})).chats[0]!.draft;
    await offline(true);
    await input().fill("Dear");
    // The cluster allows a second for the error of a clock.
    const later = ann.client.serverMillis + 1500;
    await expect.poll(() => ann.client.serverMillis).toBeGreaterThan(later);
    await ann.client.call("setChats", {
      conversations: [ann.id],
      draft: "Dear Bob",
    });
    await press("Escape"); // closing the chat saves its draft
    await offline(false);
    await sees(".qr-preview").toEqual(["Draft: Dear Bob"]);
    await stage.page.locator(".qr-chat-row").click();
    await typed().toBe("Dear Bob");
    expect(await saved()).toBe("Dear Bob");
    await sees("[role=alert]").toEqual([]);
    await input().fill("Dear Bob, tea?");
    await press("Escape");
    await expect.poll(saved).toBe("Dear Bob, tea?");
  });

  test("a thread's draft shows in the list, on its root and under Threads, also after a reload", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Tea?");
    await ann.markRead(1n);
    const page = await stage.show(ann);
    await message(1).click({ button: "right" });
    await button("Reply in thread").click();
    await page.locator(".qr-thread-root .qr-text").click();
    await type("Green");
    await typed("panel").toBe("Green");
    await records(ann).toContain("Green");
    await records(ann).toContain(ann.id);
    await reloadPage(page);
    await stage.show(ann);
    await sees(".qr-preview").toEqual(["Thread · Draft: Green"]);
    await sees(".qr-replies").toEqual(["Draft"]);
    await tab("Threads");
    await sees(".qr-work-list b").toEqual(["Tea"]);
    await inspect("thread-draft");
    await page.locator(".qr-work-list .qr-row").click();
    await typed("panel").toBe("Green");
    await button("Discard").click();
    await sees(".qr-replies, .qr-work-list b").toEqual([]);
    await records(ann).not.toContain(ann.id);
  });

  test("mentions follow a community's members, take names with spaces, and skip code", async () => {
    const [ann, abel, xavier] = await Promise.all([
      stage.user("Ann"),
      stage.user("Fred Abel"),
      stage.user("Fred Xavier"),
    ]);
    const { id } = await ann.call("createConversation", {
      name: "Town",
      preset: Preset.COMMUNITY,
      members: [abel.user],
    });
    const town = ann.conversation(id);
    const news = ann.conversation(
      (await town.call("createTopic", { name: "News" })).id,
    );
    await stage.show(town, { conversation: news.id });
    await input().pressSequentially("@Fred");
    await options().toEqual(["Fred Abel"]);
    await town.call("addMembers", { users: [xavier.user] });
    await type(" X");
    await options().toEqual(["Fred Xavier"]);
    await press("Enter");
    await stage.page.keyboard.insertText("no `@all`, npm i @Ann/core");
    await press("Enter");
    const [sent] = await messagesOf(news, 1);
    expect(textOf(sent!)).toBe("@Fred Xavier no `@all`, npm i @Ann/core");
    expect(sent).toMatchObject({ mentions: [xavier.user], mentionAll: false });
  });

  test("a picked mention or emoji can be undone, and so can what came before", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann);
    await input().pressSequentially("Hi @b");
    await options().toEqual(["Bob"]);
    await press("Enter");
    await type(":smile");
    await options().toHaveLength(12);
    await inspect("emoji");
    await press("Tab");
    await typed().toBe("Hi @Bob 😄");
    await button("Emoji").click();
    await page.locator(".qr-emojis input").fill("teapot");
    await button("teapot").click();
    await typed().toBe("Hi @Bob 😄🫖");
    const undone = [];
    while (undone.at(-1) !== "" && undone.length < 20) {
      await press("Control+z");
      undone.push(await input().inputValue());
    }
    expect(undone).toEqual(
      expect.arrayContaining(["Hi @Bob :smile", "Hi @b", ""]),
    );
    await type("at 5 :D\n");
    await sees(stored).toEqual(["at 5 :D"]);
  });

  test("typing and pasting work anywhere, the up arrow edits, and a right click opens the menu", async () => {
    const [ann, bob] = await stage.group();
    await ann.send("Tea");
    await bob.send("When");
    const page = await stage.show(ann);
    await message(2).waitFor();
    await input().press("ArrowUp");
    await type("?\n");
    await sees(stored).toEqual(["Tea?", "When"]);
    await typed().toBe("");

    await message(2).click({ button: "right" });
    await inspect("menu");
    await button("👍").click();
    await sees(".qr-reaction").toEqual(["👍 1"]);

    await message(2).click();
    await type("Say ");
    await message(2).dblclick();
    await press("Control+c");
    await press("Control+v");
    await typed().toBe("Say When");
    for (const text of [" cells", "https://example.com/cat"])
      await message(2).evaluate((target, text) => {
        const clipboardData = new DataTransfer();
        clipboardData.setData("text/plain", text);
        clipboardData.items.add(new File(["x"], "pasted.bin"));
        target.dispatchEvent(
          new ClipboardEvent("paste", { clipboardData, bubbles: true }),
        );
      }, text);
    await expect
      .poll(() => page.locator(".qr-composer").getByText("pasted.bin").count())
      .toBe(1);

    await input().blur();
    await page.locator("body").dispatchEvent("pointerdown"); // the app's own part of the page
    await type("x");
    await typed().toBe("Say When cells");
  });

  test.for(["", "See "])(
    "a call lets the user type on after %j, and is then listed as missed",
    async (begun) => {
      const [ann, bob] = await pair();
      await stage.show(ann, { calls: true });
      await input().fill(begun);
      const { id } = await bob.call("startCall", {});
      await button("Decline").waitFor();
      await type("you soon");
      await typed().toBe(`${begun}you soon`);
      await button("Decline").waitFor();
      await bob.call("cancelCall", { callId: id });
      await sees(".qr-preview").toEqual(["Voice call · Missed"]);
    },
  );

  test("a window without the focus reads nothing, counts as background, and alerts if the user wants", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann, { options: await onDevice(ann) });
    const alerts = await fakeAlerts(page);
    const shown = () => alerts.evaluate(({ shown }) => shown);
    await tab("Settings");
    await page.getByLabel("Play a sound").click();
    await page.getByLabel("Show desktop notifications").click();
    await alerts.evaluate((alerts) => (alerts.notes = 0));
    await focusWindow(false);
    const foreground = () =>
      expect.poll(async () => (await ann.client.devices())[0]?.foreground);
    await foreground().toBe(false);
    // Nothing shows when the message stream has begun.
    await expect
      .poll(
        async () => {
          await bob.send("Tea?");
          return alerts.evaluate(({ notes }) => notes);
        },
        { interval: 1000 },
      )
      .toBeGreaterThan(0);
    await expect.poll(shown).toContain("Tea/Bob: Tea?");
    await ann.client.call("setNotify", {
      conversations: [ann.id],
      notify: Notify.MENTIONS,
    });
    await bob.send("Chatter");
    const { seq } = await bob.send({
      ...text("@Ann"),
      mentions: [ann.client.user],
    });
    await expect.poll(shown).toContain("Tea/Bob: @Ann");
    expect(await shown()).not.toContain("Tea/Bob: Chatter");
    await sees(".qr-badge").toEqual([String(seq)]);
    expect(await unread(ann)).toBe(seq);

    await input().press("Escape");
    await sees(stored).toEqual([]);
    await alerts.evaluate((alerts) => alerts.click());
    await focusWindow(true);
    await expect.poll(() => unread(ann)).toBe(0n);
    await foreground().toBe(true);
  });

  test("the jump button counts new messages, and leads to a mention", async () => {
    const [ann, bob] = await stage.group();
    await fill(ann, 1, 25);
    const page = await stage.show(ann);
    await message(25).hover();
    await page.mouse.wheel(0, -600);
    await button("Jump to latest").waitFor();
    await ann.client.call("setProfile", { name: "وقار أحمد" });
    await bob.send("One more thing");
    await bob.send({
      ...text("@وقار أحمد can you send it?"),
      mentions: [ann.client.user],
    });
    await sees(".qr-count").toEqual(["2"]);
    await sees(".qr-preview:dir(ltr)").toEqual([
      "Bob: @وقار أحمد can you send it?",
    ]);
    await inspect("jump");
    await button("Jump to mention").click();
    await expect.poll(() => unread(ann)).toBe(0n);
  });

  test("a message is delivered once every member has it, and then seen", async () => {
    const [ann, bob] = await stage.group();
    const cat = (await stage.user("Cat")).conversation(ann.id);
    await ann.call("addMembers", { users: [cat.client.user] });
    const [first] = await fill(ann, 1, 3);
    await bob.call("moveCursor", { deliveredSeq: 3n });
    await cat.call("moveCursor", { deliveredSeq: 1n });
    await stage.show(ann);
    await sees(".qr-status").toEqual(["Delivered", "Sent", "Sent"]);
    await cat.call("moveCursor", { deliveredSeq: 2n });
    await bob.call("sendReceipts", { ids: [first!.id] });
    await sees(".qr-status").toEqual(["Seen by 1 of 2", "Delivered", "Sent"]);
    await inspect("ticks");
    await ann.call("addMembers", { users: ["newcomer"] });
    await ann.send("Welcome");
    await bob.call("moveCursor", { deliveredSeq: 4n });
    await ann.call("removeMembers", { users: [cat.client.user] });
    await sees(".qr-status").toEqual([
      "Seen by 1 of 2",
      "Delivered",
      "Delivered",
      "Sent",
    ]);
  });

  test("an unsaved announcement and profile survive a reload, and devices have recognisable names", async () => {
    const [ann] = await stage.group();
    const phone = await connect({ ...(await onDevice(ann, "ios")), WebSocket });
    onTestFinished(() => phone.close());
    const page = await stage.show(ann);
    const name = page.locator(".qr-account-settings .qr-field input").first();
    const announcement = page.locator("dialog textarea");
    const openSettings = async () => {
      await button("Members").click();
      await button("Group settings").click();
    };
    await tab("Settings");
    await name.fill("Annie");
    await openSettings();
    await announcement.fill("Bring cups");
    await records(ann).toContain("Bring cups");
    await reloadPage(page);
    await stage.show(ann, { options: await onDevice(ann) });
    await openSettings();
    await expect.poll(() => announcement.inputValue()).toBe("Bring cups");
    await button("Save").click();
    await sees(".qr-announcement").toEqual(["Bring cups"]);
    await records(ann).not.toContain("Bring cups");
    await tab("Settings");
    await expect.poll(() => name.inputValue()).toBe("Annie");
    await sees(".qr-device b").toEqual(["Chrome · Linux", "iPhone"]);
    await input().press("Escape");
    await input().press("Escape");
    await button("Sign out all other devices").focus();
    await inspect("settings");
  });

  test("a banned user reads why and until when, also after a reload", async () => {
    const [ann] = await stage.group();
    const { user } = ann.client;
    const page = await stage.show(ann);
    await stage.api(
      `users/${user}/ban`,
      { reason: "<b>Spam</b>", seconds: 3600 },
      "PUT",
    );
    const banner = [
      expect.stringMatching(
        /Your account is banned until .*\d:\d\d.* Reason: <b>Spam<\/b>$/,
      ),
    ];
    await sees("[role=status] > .qr-banner").toEqual(banner);
    await inspect("banned");
    await reloadPage(page);
    await page.evaluate((view) => window.show(view), {
      user,
      options: await stage.options(user),
      conversation: "",
    });
    await sees("[role=status] > .qr-banner").toEqual(banner);
  });

  test("the chat with a deleted user says so, and offers neither writing nor calls", async () => {
    const [ann, bob] = await pair();
    const page = await stage.show(ann, { calls: true });
    await button("Voice call").waitFor();
    await stage.api("app/erase", { user: bob.client.user });
    await sees(".qr-title, .qr-composer-denied").toEqual([
      "Deleted user",
      "This account was deleted.",
    ]);
    expect(
      await page.getByRole("button", { name: /call|Members/ }).count(),
    ).toBe(0);
    await inspect("deleted");
  });
});
