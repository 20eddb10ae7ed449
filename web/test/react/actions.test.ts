// What users do with messages in the React kit, in Chromium.
import {
  Preset,
  Role,
  Who,
  readMerged,
  text,
  textOf,
  type Conversation,
} from "@quorate/client";
import type { Locator } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import {
  onScreen,
  photograph,
  reloadPage,
  shows,
  stored,
  violations,
} from "./page.js";
import { Stage, fill, nth } from "./stage.js";

describe.runIf(hasChromium)("actions on messages", () => {
  const stage = new Stage("development");
  const button = (name: string, within?: Locator) =>
    (within ?? stage.page).getByRole("button", { name, exact: true });
  const dialog = (name: string) =>
    stage.page.getByRole("dialog", { name, exact: true });
  const row = (hasText: string) =>
    stage.page.locator(".qr-main .qr-item", { hasText });
  const history = async (chat: Conversation) =>
    (await chat.history({ oldestFirst: true, atLeastOffset: 0n })).messages;
  const listed = () => shows(stage.page, "dialog .qr-row b");
  const notices = () => shows(stage.page, ".qr-notice");

  async function openMenu(message: string): Promise<void> {
    await row(message).locator("time").click();
    await button("More actions", row(message)).click();
  }

  async function choose(message: string, action: string): Promise<void> {
    await openMenu(message);
    await button(action, dialog("More actions")).click();
  }

  async function close(name: string): Promise<void> {
    await button("Close", dialog(name)).click();
    await dialog(name).waitFor({ state: "detached" });
  }

  async function inspect(name: string): Promise<void> {
    expect(await violations(stage.page)).toEqual([]);
    await photograph(stage.page, `actions-${name}`);
  }

  async function addMember(to: Conversation, name: string) {
    const client = await stage.user(name);
    expect(await to.add([client.user])).toEqual([]);
    return client.conversation(to.id);
  }

  test("a half-written poll survives a close and a reload, and says what is wrong with it", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const field = (name: string) => page.getByLabel(name, { exact: true });
    const open = async () => {
      await button("Attach").click();
      await button("Poll").click();
    };
    await open();
    await field("Question").fill("Which tea?");
    for (const option of ["Green", "Black", "Green"]) {
      await page.keyboard.press("Enter");
      await page.keyboard.insertText(option);
    }
    await field("Multiple choice").check();
    await field("Closes at (optional)").fill("2020-01-01T10:00");
    await page.keyboard.press("Escape");
    await open();
    expect(await field("Option 3").inputValue()).toBe("Green");
    await expect
      .poll(() =>
        page.evaluate((user) => window.readKitRecords(user), ann.client.user),
      )
      .toMatch(/"closesMillis":15\d{11}/);
    await reloadPage(page);
    await stage.show(ann);
    await open();
    await button("Send poll").click();
    await shows(page, "dialog [role=alert]").toEqual([
      "Two options are the same.",
    ]);
    await inspect("poll-editor");
    await page.locator(":focus").fill("White");
    await button("Send poll").click();
    await shows(page, "dialog [role=alert]").toEqual([
      "Choose a time in the future, within a year.",
    ]);
    const closes = new Date(Date.now() + 2 * 86_400_000).toISOString();
    await page.locator(":focus").fill(closes.slice(0, 16));
    await button("Send poll").click();
    await expect
      .poll(async () => (await history(bob))[0]?.poll)
      .toMatchObject({
        question: "Which tea?",
        options: ["Green", "Black", "White"],
        multiple: true,
        anonymous: false,
        closesMillis: BigInt(new Date(closes.slice(0, 16)).getTime()),
      });
    await open();
    expect(await field("Question").inputValue()).toBe("");
  });

  test("a user votes, sees who has voted, retracts, and closes a poll", async () => {
    const [ann, bob] = await stage.group();
    const options = ["Green", "Black", "White"];
    const { id } = await ann.send({
      poll: { question: "Which tea?", options, multiple: true },
    });
    await bob.vote(id, [1]);
    const page = await stage.show(ann);
    const results = () => shows(page, ".qr-poll button");
    await results().toEqual(["Green 0", "Black 1", "White 0"]);
    // Offline, the second choice comes before the cluster has the first.
    await page.evaluate(() => window.setOffline(true));
    await button("Green 0").click();
    await button("Black 1").click();
    await page.evaluate(() => window.setOffline(false));
    await results().toEqual(["Green 1", "Black 2", "White 0"]);
    await inspect("poll");

    await button("Show votes").click();
    await listed().toEqual(["Ann", "Bob"]);
    await inspect("voters");
    await button("White 0", dialog("Votes")).click();
    await dialog("Votes").getByText("Nobody yet").waitFor();
    await bob.vote(id, [2]);
    await listed().toEqual(["Bob"]);
    await close("Votes");

    await button("Retract vote").click();
    await results().toEqual(["Green 0", "Black 0", "White 1"]);
    await button("Close poll").click();
    await button("Close poll", dialog("Close poll")).click();
    await shows(page, ".qr-poll small").toEqual([
      "1 vote · Multiple choice · Closed",
    ]);
    expect(await button("Green 0").isDisabled()).toBe(true);

    const secret = await ann.send({
      poll: { question: "Cake?", options: ["Yes", "No"], anonymous: true },
    });
    await bob.vote(secret.id, [0]);
    await stage.show(bob);
    await expect
      .poll(() => row("Cake?").locator(".qr-poll-actions *").allTextContents())
      .toEqual(["Retract vote"]);
  });

  test("messages are forwarded with their files, one by one or merged, and a refusal names its chat", async () => {
    const [ann, bob] = await stage.group();
    const create = async (name: string) => {
      const { id } = await bob.client.call("createConversation", {
        name,
        members: [ann.client.user],
        preset: Preset.WORK,
      });
      return bob.client.conversation(id);
    };
    const [cake, news] = [await create("Cake"), await create("News")];
    await news.call("setPolicy", { policy: { speak: Who.OWNER } });
    await bob.send("First");
    await ann.send("Second");
    const file = await bob.upload(new Blob(["Steep"]), { name: "recipe.txt" });
    await bob.send({ elements: [file] });
    const page = await stage.show(ann);
    const check = (name: string) =>
      page.getByRole("checkbox", { name }).click();
    const send = () => button("Forward", dialog("Forward")).click();
    const texts = async (chat: Conversation) =>
      (await history(chat)).map(textOf);

    await choose("recipe.txt", "Select");
    await check("First");
    await shows(page, ".qr-selection b").toEqual(["2 selected"]);
    await inspect("selection");
    await button("Forward").click();
    await check("Cake");
    await check("News");
    await inspect("forward");
    await send();
    await dialog("Forward").getByText("2 of 4 messages sent").waitFor();
    await shows(page, "dialog [role=alert]").toEqual([
      expect.stringMatching(/^News2 messages not forwarded\. \w/),
    ]);
    await inspect("forward-failed");
    await news.call("setPolicy", { policy: { speak: Who.MEMBER } });
    await button("Retry").click();
    await page.locator(".qr-selection").waitFor({ state: "detached" });
    for (const chat of [cake, news]) {
      const [first, copy, ...others] = await history(chat);
      expect([textOf(first!), first!.forwarded, others]).toEqual([
        "First",
        true,
        [],
      ]);
      const { fileId } = copy!.elements[0]!.what.value as { fileId: string };
      expect(await (await chat.download(fileId)).text()).toBe("Steep");
    }

    await choose("Second", "Select");
    await check("First");
    await button("Forward").click();
    await check("Cake");
    await page.getByRole("radio", { name: "As one chat history" }).check();
    await send();
    await expect.poll(() => texts(cake)).toContain("Messages from Bob and Ann");
    const { fileId } = (await history(cake))[2]!.elements[1]!.what.value as {
      fileId: string;
    };
    expect((await readMerged(cake, fileId)).map(textOf)).toEqual([
      "First",
      "Second",
    ]);

    // Closing the dialog does not end a forward that waits for the connection.
    await choose("Second", "Forward");
    await check("News");
    await page.evaluate(() => window.setOffline(true));
    await send();
    await dialog("Forward").getByText("Waiting for a connection").waitFor();
    await close("Forward");
    await page.evaluate(() => window.setOffline(false));
    await expect.poll(() => texts(news)).toContain("Second");
  });

  test("a selection loses a recalled message, ends with Escape, and can be deleted", async () => {
    const [ann, bob] = await stage.group();
    const sent = await fill(bob, 1, 3);
    const page = await stage.show(ann);
    await choose("#1.", "Select");
    await page.keyboard.press("Escape");
    await page.locator(".qr-selection").waitFor({ state: "detached" });
    await choose("#1.", "Select");
    await row("#2.").click();
    await shows(page, ".qr-selection b").toEqual(["2 selected"]);
    await bob.recall(sent[1]!.id);
    await shows(page, ".qr-selection b").toEqual(["1 selected"]);
    await button("Delete for me").click();
    await button("Delete for me", dialog("Delete for me")).click();
    await shows(page, stored).toEqual([nth(3)]);
  });

  test("the bar and the list of pins lead to each, and follow edits and recalls", async () => {
    const [ann, bob] = await stage.group();
    const sent = await fill(bob, 1, 120);
    await ann.markRead(120n);
    await ann.call("pinMessage", { id: sent[6]!.id });
    const page = await stage.show(ann);
    const bar = () => shows(page, ".qr-pinned-bar > .qr-row-body > *");
    await bar().toEqual(["Pinned message", nth(7)]);
    await choose("#119.", "Pin message");
    await bar().toEqual(["Pinned message 1 of 2", nth(119)]);
    await page.getByRole("button", { name: "Pinned message 1" }).click();
    await page.getByRole("button", { name: "Pinned message 2" }).click();
    await onScreen(page).toContain(nth(7));
    await inspect("pin-bar");

    await button("Show all pinned messages").click();
    await shows(page, ".qr-pins .qr-snippet").toEqual([nth(119), nth(7)]);
    await inspect("pins");
    await page.locator(".qr-pins").getByText("#119.").click();
    await onScreen(page).toContain(nth(119));
    await choose("#119.", "Unpin message");
    await bob.call("editMessage", { id: sent[6]!.id, ...text("New rules") });
    await bar().toEqual(["Pinned message", "New rules"]);
    await bob.recall(sent[6]!.id);
    await bar().toEqual([]);
  });

  test("any emoji is a reaction, and lists say who has reacted and read", async () => {
    const [ann, bob] = await stage.group({ policy: { receipts: true } });
    const cy = await addMember(ann, "Cy");
    const { id } = await ann.send({ ...text("Tea?"), askReceipts: true });
    await bob.call("react", { id, emoji: "👍" });
    await bob.call("sendReceipts", { ids: [id] });
    const page = await stage.show(ann);
    await row("Tea?").locator("time").click();
    await button("React").click();
    await inspect("quick-reactions");
    await button("More reactions").click();
    await page.getByRole("searchbox", { name: "emoji" }).fill("teapot");
    await page.keyboard.press("Enter");
    await shows(page, ".qr-reaction").toEqual(["👍 1", "🫖 1"]);

    await choose("Tea?", "Reactions");
    await listed().toEqual(["Bob"]);
    await cy.call("react", { id, emoji: "👍" });
    await listed().toEqual(["Bob", "Cy"]);
    await inspect("reactors");
    await button("🫖 1", dialog("Reactions")).click();
    await listed().toEqual(["Ann"]);
    await close("Reactions");

    await choose("Tea?", "Read receipts");
    await listed().toEqual(["Bob"]);
    await inspect("readers");
    await button("Not seen").click();
    await listed().toEqual(["Cy"]);
    await cy.call("sendReceipts", { ids: [id] });
    await page.getByText("Everyone has seen it").waitFor();
  });

  test("notices stand among the messages, live and after a reload, and a run is collapsed", async () => {
    const [ann, bob] = await stage.group({ policy: { managers: true } });
    const page = await stage.show(bob);
    await notices().toEqual(["Ann added you"]);
    await ann.send("Hello");
    const cy = await addMember(ann, "Cy");
    await cy.send("Hi");
    await cy.remove([cy.client.user]);
    await ann.call("updateConversation", { name: "<b>Green</b> tea" });
    await ann.call("setRole", { user: bob.client.user, role: Role.MANAGER });
    await ann.call("setDisappearing", { seconds: 86_400 });
    const di = await addMember(ann, "Di");
    await ann.call("removeMembers", {
      users: [di.client.user],
      reason: "Spam",
    });
    const lines = () =>
      shows(page, `.qr-notices > :not(.qr-divider), ${stored}`);
    const start = ["Ann added you", "Hello", "Ann added Cy", "Hi"];
    const collapsed = [
      ...start,
      "Show 5 earlier changes",
      "Ann removed Di: Spam",
    ];
    await lines().toEqual(collapsed);
    await reloadPage(page);
    await stage.show(bob);
    await lines().toEqual(collapsed);
    await button("Show 5 earlier changes").click();
    await lines().toEqual([
      ...start,
      "Show less",
      "Cy left",
      "Ann changed the name to “<b>Green</b> tea”",
      "Ann made you a manager",
      "Ann set messages to disappear after 1 day",
      "Ann added Di",
      "Ann removed Di: Spam",
    ]);
    await inspect("notices");
    await bob.call("clearHistory", {});
    await lines().toEqual([]);
  });

  test("older pages have their notices, and so has a member who is added again", async () => {
    const [ann, bob] = await stage.group();
    const sent = await fill(ann, 1, 2);
    await ann.call("updateConversation", { name: "Early" });
    await fill(ann, 3, 150);
    await bob.markRead(
      (await ann.send({ ...text("Remember?"), replyTo: sent[1]!.id })).seq,
    );
    const page = await stage.show(bob);
    await page.locator(".qr-quote").click();
    await notices().toEqual([
      "Ann added you",
      "Ann changed the name to “Early”",
    ]);
    await ann.remove([bob.client.user]);
    await notices().toEqual([]);
    await ann.add([bob.client.user]);
    await notices().toEqual(["Ann added you"]);
    await ann.call("updateConversation", { name: "Late" });
    await notices().toContain("Ann changed the name to “Late”");
  });

  test("fault 12: a message offers only what the user may do now", async () => {
    const [ann, bob] = await stage.group({
      policy: { pin: Who.OWNER, recallSeconds: 600, mute: Who.OWNER },
    });
    const { id } = await bob.send("Mine");
    await ann.call("react", { id, emoji: "👍" });
    await ann.send("Hers");
    const page = await stage.show(bob);
    const menu = () => shows(page, ".qr-menu-item");
    const always = ["Copy text", "Forward", "Select"];
    await openMenu("Hers");
    await menu().toEqual([
      "Reply in thread",
      ...always,
      "Report",
      "Delete for me",
    ]);
    await page.keyboard.press("Escape");
    await openMenu("Mine");
    await menu().toEqual(expect.arrayContaining(["Edit", "Recall"]));
    await inspect("menu");
    await ann.call("mute", { users: [bob.client.user] });
    await menu().toEqual([...always, "Reactions", "Recall", "Delete for me"]);
    await page.keyboard.press("Escape");
    expect(await row("Mine").locator(".qr-toolbar > button").count()).toBe(1);
    await button("👍 1").click();
    await listed().toEqual(["Ann"]);
    await close("Reactions");

    // The limit passes while the menu is open.
    await openMenu("Mine");
    await menu().toContain("Recall");
    const age = Date.now() - Number((await history(ann))[0]!.timestampMillis);
    await ann.call("setPolicy", {
      policy: { recallSeconds: Math.ceil(age / 1000) + 1 },
    });
    await menu().toEqual([...always, "Reactions", "Delete for me"]);

    await stage.show(ann);
    await choose("Mine", "Remove for everyone");
    await button("Remove for everyone", dialog("Remove for everyone")).click();
    await expect.poll(async () => (await history(bob))[0]!.recalled).toBe(true);
  });

  test("a sender's name and avatar open their profile, and a message can be reported", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Buy now");
    const page = await stage.show(ann);
    for (const link of [".qr-sender", ".qr-gutter .qr-avatar"]) {
      await row("Buy now").locator(link).click();
      await shows(page, "dialog .qr-identity bdi").toEqual([bob.client.user]);
      await page.keyboard.press("Escape");
    }
    await choose("Buy now", "Report");
    await dialog("Report message").waitFor();
  });

  test("fault 3: a thread's chip shows unread replies and a mention", async () => {
    const [ann, bob] = await stage.group();
    const { id: thread } = await ann.send("Plans?");
    const page = await stage.show(ann);
    const marks = () =>
      expect.poll(() =>
        page
          .locator(".qr-replies span[role=img]")
          .evaluateAll((all) => all.map((mark) => mark.ariaLabel)),
      );
    await bob.send({ ...text("Sunday"), thread });
    await marks().toEqual(["1 unread"]);
    await bob.send({ ...text("Ann?"), thread, mentions: [ann.client.user] });
    await marks().toEqual(["You were mentioned", "2 unread"]);
    await inspect("thread-chip");
    await page.locator(".qr-replies").click();
    await marks().toEqual([]);
  });

  test("fault 14: today becomes yesterday at midnight", async () => {
    const [ann, bob] = await stage.group();
    const { timestampMillis } = await bob.send("Good night");
    const midnight = new Date(Number(timestampMillis)).setHours(24, 0, 0, 0);
    const { page } = stage;
    onTestFinished(() => reloadPage(page));
    const setClock = (millis: number) =>
      page.evaluate((millis) => void (Date.now = () => millis), millis);
    await setClock(midnight - 200);
    await stage.show(ann);
    const day = () =>
      expect.poll(() => page.locator(".qr-divider").first().textContent());
    await notices().toEqual(["You added Bob"]);
    await day().toMatch(/^today/);
    await setClock(midnight + 200);
    await day().toMatch(/^yesterday/);
  });

  test("fault 14: stacked accents stay inside their message", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("The message above");
    const { id } = await bob.send("aaa");
    await ann.markRead(2n);
    const page = await stage.show(ann);
    await page.mouse.move(0, 0);
    await notices().toHaveLength(1);
    const above = () => row("above").locator(".qr-bubble").screenshot();
    const before = await above();
    const stacked = `a${"\u0308\u0302".repeat(40)}`.repeat(3);
    await bob.call("editMessage", { id, ...text(stacked) });
    await shows(page, stored).toContain(stacked);
    expect((await above()).equals(before)).toBe(true);
  });

  test("on a phone, taps reach the actions of a text and of a poll", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Tap me");
    await bob.send({ poll: { question: "Cake?", options: ["Yes", "No"] } });
    const { page } = stage;
    const size = page.viewportSize()!;
    const devtools = await page.context().newCDPSession(page);
    onTestFinished(async () => {
      await devtools.detach();
      await page.setViewportSize(size);
    });
    await page.mouse.move(0, 0);
    await page.setViewportSize({ width: 340, height: 640 });
    await devtools.send("Emulation.setTouchEmulationEnabled", {
      enabled: true,
    });
    const tap = async (target: Locator) => {
      await target.waitFor();
      const { x, y, width, height } = (await target.boundingBox())!;
      const touchPoints = [{ x: x + width / 2, y: y + height / 2 }];
      await devtools.send("Input.dispatchTouchEvent", {
        type: "touchStart",
        touchPoints,
      });
      await devtools.send("Input.dispatchTouchEvent", {
        type: "touchEnd",
        touchPoints: [],
      });
    };
    await stage.show(ann);
    await notices().toHaveLength(1);
    await tap(row("Tap me").getByText("Tap me"));
    await button("React").waitFor();
    await photograph(page, "actions-touch");
    await tap(button("React"));
    await tap(button("🎉"));
    await shows(page, ".qr-reaction").toEqual(["🎉 1"]);
    await tap(row("Cake?").getByText("Yes"));
    await row("Cake?").getByRole("button", { pressed: true }).waitFor();
    expect(await button("More actions", row("Cake?")).count()).toBe(0);
    await tap(row("Cake?").getByText("Cake?"));
    await tap(button("More actions", row("Cake?")));
    await tap(button("Pin message"));
    await shows(page, ".qr-pinned-bar span").toEqual(["Poll: Cake?"]);
  });
});
