// Writing a message: drafts, mentions, emoji, links, rights and timed messages.
import {
  Preset,
  Who,
  text,
  textOf,
  type Conversation,
  type Media,
} from "@quorate/client";
import { afterEach, describe, expect, onTestFinished, test } from "vitest";
import { browsers, hasChromium } from "../lib/browser.js";
import {
  photograph,
  reloadPage,
  shows,
  stored,
  typeInto,
  violations,
} from "./page.js";
import { Stage } from "./stage.js";

const history = async (of: Conversation) =>
  (await of.history({ atLeastOffset: 0n })).messages;
const newest = (of: Conversation) =>
  expect.poll(async () => {
    const [message] = await history(of);
    return message && { ...message, text: textOf(message) };
  });

/** Returns what the tests do with a stage's composer. */
function composerOf(stage: Stage) {
  const button = (name: string | RegExp) =>
    stage.page.getByRole("button", { name, exact: true });
  const input = () => stage.page.locator(".qr-main .qr-composer-bar textarea");
  const typed = () => expect.poll(() => input().inputValue());
  const notes = () => shows(stage.page, ".qr-main .qr-composer-note b");
  const options = () => shows(stage.page, "[role=option] bdi");
  const send = async (text: string) => {
    await input().fill(text);
    await button("Send").click();
  };
  const act = async (seq: number, action: string) => {
    const row = stage.page.locator(`.qr-main [data-seq="${seq}"]`);
    await row.locator(".qr-meta button").first().click();
    if (action !== "Reply")
      await row.getByRole("button", { name: "More actions" }).click();
    await row.getByRole("button", { name: action, exact: true }).click();
  };
  const offline = (cut: boolean) =>
    stage.page.evaluate((cut) => window.setOffline(cut), cut);
  /** Waits until the store has some texts, as it does long before a user could reload. */
  const reload = async (chat: Conversation, ...texts: string[]) => {
    for (const text of texts)
      await expect
        .poll(() =>
          stage.page.evaluate(
            (user) => window.readKitRecords(user),
            chat.client.user,
          ),
        )
        .toContain(text);
    await reloadPage(stage.page);
    await stage.show(chat);
  };
  const look = async (name: string) => {
    expect(await violations(stage.page)).toEqual([]);
    await photograph(stage.page, `compose-${name}`);
  };

  return {
    button,
    input,
    typed,
    notes,
    options,
    send,
    act,
    offline,
    reload,
    look,
  };
}

function draftTest(stage: Stage): void {
  const { button, input, typed, notes, act, offline, reload } =
    composerOf(stage);
  test("fault 6: a draft with its mention and reply, and a thread's, survive a reload while offline", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await bob.send("Tea?");
    await bob.send({ ...text("Green"), thread: id });
    await ann.client.call("setChats", {
      conversations: [ann.id],
      draft: "old",
    });
    const page = await stage.show(ann);
    await typed().toBe("old");
    await typeInto(input(), "Yes @B");
    await page.getByRole("option", { name: /Bob/ }).click();
    await act(1, "Reply");
    await page.locator(".qr-replies").click();
    const inThread = page.locator(".qr-panel textarea");
    await inThread.waitFor();
    await offline(true);
    await typeInto(inThread, "or black");
    // Leaving the page begins a save in the cluster, which never arrives.
    await page.evaluate(() => {
      Object.defineProperty(document, "hidden", { value: true });
      document.dispatchEvent(new Event("visibilitychange"));
    });
    await reload(ann, "or black", "savingMillis");
    await typed().toBe("Yes @Bob ");
    await notes().toEqual(["Replying to Bob"]);
    await offline(false);
    await expect
      .poll(
        async () => (await ann.client.call("listChats", {})).chats[0]?.draft,
      )
      .toBe("Yes @Bob ");
    await offline(true);
    await reload(ann);
    await typed().toBe("Yes @Bob ");
    await button("Send").click();
    await offline(false);
    await newest(bob).toMatchObject({
      text: "Yes @Bob",
      mentions: [bob.client.user],
      reply: { id },
    });
    await page.locator(".qr-replies").click();
    await expect.poll(() => inThread.inputValue()).toBe("or black");
    await ann.client.call("setChats", {
      conversations: [ann.id],
      draft: "new",
    });
    await typed().toBe("new");
  });
}

describe.runIf(browsers.Firefox.enabled)("writing in Firefox", () =>
  draftTest(new Stage("development", "Firefox")),
);

describe.runIf(hasChromium)("writing", () => {
  const stage = new Stage("development");
  const {
    button,
    input,
    typed,
    notes,
    options,
    send,
    act,
    offline,
    reload,
    look,
  } = composerOf(stage);
  afterEach(() => offline(false));

  draftTest(stage);

  test("on-demand screens open after the connection is lost", async () => {
    const [ann] = await stage.group();
    await reload(ann);
    const { page } = stage;
    await page.waitForFunction(() =>
      performance
        .getEntriesByType("resource")
        .some(({ name }) => name.includes("emoji-search")),
    );
    await page.context().setOffline(true);
    onTestFinished(() => page.context().setOffline(false));
    await offline(true);
    await button("New chat").click();
    await page.getByRole("combobox", { name: "People" }).waitFor();
    await button("Close").click();
    await button("Emoji").click();
    await page.getByRole("dialog").getByRole("searchbox").waitFor();
    await page.keyboard.press("Escape");
  });

  test("a draft that was saved while the page unloaded does not return after it is sent", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const draft = () =>
      expect.poll(
        async () => (await ann.client.call("listChats", {})).chats[0]?.draft,
      );
    await input().fill("Tea?");
    // The save of an unloading page reaches the cluster, but not the store.
    await ann.client.call("setChats", {
      conversations: [ann.id],
      draft: "Tea?",
    });
    await expect
      .poll(() =>
        page.evaluate((user) => window.readKitRecords(user), ann.client.user),
      )
      .toContain("Tea?");
    await page.evaluate(() => {
      IDBDatabase.prototype.transaction = () => {
        throw new Error("the page is unloading");
      };
    });
    await reload(ann);
    await typed().toBe("Tea?");
    await shows(page, ".qr-title").toEqual(["Tea"]);
    await button("Send").click();
    await newest(bob).toMatchObject({ text: "Tea?" });
    await draft().toBe("");
    await typed().toBe("");
  });

  test("the banner shows when the browser goes offline, until the node answers", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann);
    await send("Tea?");
    await shows(page, stored).toEqual(["Tea?"]);
    // The socket stays open, as it does in a tunnel.
    const restore = await page.evaluateHandle(() => {
      const held: (() => void)[] = [];
      const original = Object.getOwnPropertyDescriptor(
        WebSocket.prototype,
        "send",
      )!;
      WebSocket.prototype.send = function (data) {
        const copy = structuredClone(data);
        held.push(() => this.send(copy));
      };
      window.dispatchEvent(new Event("offline"));
      return () => {
        Object.defineProperty(WebSocket.prototype, "send", original);
        for (const send of held) send();
      };
    });
    await shows(page, "p.qr-banner").toEqual([
      "No connection. Messages will be sent later.",
    ]);
    await restore.evaluate((restore) => restore());
    await shows(page, ".qr-banner").toEqual([]);
  });

  test("a screen that could not be loaded opens at the next attempt", async () => {
    const [ann] = await stage.group();
    const { page } = stage;
    await page.route("**/screens-*.js", (route) => route.abort());
    await reload(ann);
    await button("New chat").click();
    await page.getByText("This could not be loaded.").waitFor();
    await page.unrouteAll();
    await button("Retry").click();
    await page.getByRole("combobox", { name: "People" }).waitFor();
    await button("Close").click();
  });

  test("fault 6: offline edits wait and say so, the last wins, and Cancel cancels", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await ann.send("one");
    const page = await stage.show(ann);
    const save = async (text: string) => {
      await input().fill(text);
      await input().press("Enter");
    };
    const status = () => shows(page, ".qr-pending-edit [role=status] > span");
    const waiting = ["No connection. The edit will be saved later."];
    await act(1, "Edit");
    await offline(true);
    await save("cancelled");
    await status().toEqual(waiting);
    await button("Cancel").click();
    await status().toEqual([]);
    await offline(false);
    await send("later");
    await shows(page, stored).toEqual(["one", "later"]);
    expect((await history(bob))[1]!.editedMillis).toBe(0n);

    await act(1, "Edit");
    await offline(true);
    await save("two");
    await save("three");
    await input().fill("three and more");
    await reload(ann, `"three"`, "three and more");
    await status().toEqual(waiting);
    await look("edit");
    await offline(false);
    await shows(page, stored).toEqual(["three", "later"]);
    await status().toEqual([]);
    await input().press("Enter");
    await shows(page, stored).toEqual(["three and more", "later"]);
    await notes().toEqual([]);

    await act(1, "Edit");
    await ann.call("editMessage", { id, ...text("from the phone") });
    await save("mine");
    await status().toEqual([expect.stringMatching(/edited meanwhile/)]);
    await input().press("Enter");
    await shows(page, stored).toEqual(["mine", "later"]);
  });

  test("fault 13: a reply quotes the present text of its original", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await bob.send("Tea?");
    const page = await stage.show(ann);
    await act(1, "Reply");
    await bob.call("editMessage", { id, ...text("Coffee?") });
    await shows(page, ".qr-composer-note small").toEqual(["Coffee?"]);
    await offline(true);
    await send("Yes");
    await bob.call("editMessage", { id, ...text("Water?") });
    await offline(false);
    await newest(bob).toMatchObject({
      text: "Yes",
      reply: { quote: "Water?" },
    });
    await shows(page, ".qr-unsent").toEqual([]);
    await act(1, "Reply");
    await notes().toEqual(["Replying to Bob"]);
    await bob.recall(id);
    await notes().toEqual([]);
  });

  test("fault 9: links end at Chinese, and a preview travels with the message unless it is dismissed", async () => {
    const [ann, bob] = await stage.group();
    const written = "请看https://example.com这个网站很好";
    await bob.send(`${written}，example.org 或 bob@example.org`);
    await bob.send({
      ...text(`请看 ${written.slice(2)}`),
      contentType: "text/markdown",
    });
    const page = await stage.show(ann, { previews: true });
    await page.locator(".qr-markdown > p:not(.qr-text)").waitFor();
    expect(
      await page
        .locator(".qr-bubble a")
        .evaluateAll((all) => all.map((a) => a.getAttribute("href"))),
    ).toEqual([
      "https://example.com",
      "https://example.org",
      "mailto:bob@example.org",
      "https://example.com",
    ]);

    await input().fill("Try example.com/tea");
    await notes().toEqual(["About https://example.com/tea"]);
    await button("Send").click();
    await newest(bob).toMatchObject({
      text: "Try example.com/tea",
      elements: [],
    });
    await input().fill("Or example.com/coffee");
    await notes().toEqual(["About https://example.com/coffee"]);
    await look("link");
    await button("Remove link preview").click();
    await button("Send").click();
    await newest(bob).toMatchObject({ text: "Or example.com/coffee" });
    // A preview counts only for a link of the text.
    await bob.send({
      ...text("example.org"),
      custom: (await history(bob))[1]!.custom,
    });
    await stage.show(bob);
    await shows(page, stored).toContain("example.org");
    await shows(page, ".qr-link-preview :is(small, a)").toEqual([
      "example.com",
      "About https://example.com/tea",
    ]);
    expect(await page.locator(".qr-link-preview img").count()).toBe(0);
  });

  test("fault 12: the composer gives way to the reason, and keeps the draft", async () => {
    const [ann, bob] = await stage.group({
      policy: { slowSeconds: 2, mute: Who.OWNER },
    });
    const users = [bob.client.user];
    const page = await stage.show(bob);
    const reason = () => shows(page, ".qr-composer-denied [role=status]");
    // The page's clocks stop at a limit until the countdown has been seen. Slow mode ends by the monotonic one.
    await page.locator(".qr-notice").waitFor();
    const clock = await page.evaluateHandle(() => {
      const { now } = Date;
      const monotonic = performance.now.bind(performance);
      const origin = now() - monotonic();
      const clock = {
        limit: now(),
        resume: () => {
          Date.now = now;
          performance.now = monotonic;
        },
      };
      Date.now = () => Math.min(now(), clock.limit);
      performance.now = () => Math.min(monotonic(), clock.limit - origin);
      return clock;
    });
    await send("one");
    await shows(page, stored).toEqual(["one"]);
    await clock.evaluate(
      (clock, sent) => (clock.limit = sent + 1900),
      Number((await history(ann))[0]!.timestampMillis),
    );
    await shows(page, ".qr-composer [role=timer]").toEqual([
      expect.stringMatching(/[12]/),
    ]);
    await clock.evaluate(({ resume }) => resume());
    await input().fill("two");
    await button("Send").click();
    await shows(page, stored).toEqual(["one", "two"]);
    await ann.call("setPolicy", { policy: { slowSeconds: 600 } });
    await shows(page, ".qr-composer [role=timer]").toEqual([
      expect.stringMatching(/wait 5\d\d s/),
    ]);
    await input().fill("four");
    await input().press("Enter");
    expect(await button("Send").isDisabled()).toBe(true);
    await typed().toBe("four");
    await look("slow");

    await ann.call("mute", { users });
    await reason().toEqual([expect.stringMatching(/muted/)]);
    expect(await input().count()).toBe(0);
    await page.getByText("Your draft is kept.").click();
    await look("muted");
    await ann.call("mute", { users, unmute: true });
    await typed().toBe("four");
    await stage.show(bob, { locale: "zh-CN" });
    await ann.remove(users);
    await reason().toEqual([expect.stringMatching(/成员/)]);
    await shows(page, ".qr-composer-denied .qr-text").toEqual(["four"]);

    const { id } = await ann.client.call("openPair", { user: users[0] });
    await ann.client.conversation(id).send("Hello");
    await stage.show(ann.client.conversation(id));
    await input().waitFor();
    await ann.client.call("blockUsers", { users });
    await reason().toEqual([expect.stringMatching(/blocked/)]);
  });

  test("mentions are picked or typed, survive an edit, and are highlighted", async () => {
    const [ann, bob] = await stage.group({ policy: { mentionAll: Who.OWNER } });
    const li = await stage.user("Li");
    await li.call("setProfile", { name: "李 小龙" });
    await ann.add([li.user]);
    const page = await stage.show(ann);
    await input().fill("Hi @");
    await options().toEqual(["Bob", "李 小龙", "all"]);
    await look("mentions");
    await input().dispatchEvent("keydown", { key: "Enter", isComposing: true });
    await typed().toBe("Hi @");
    await input().press("ArrowDown");
    await input().press("Enter");
    await page.keyboard.type("and @bob");
    await options().toEqual(["Bob"]);
    await input().press("Escape");
    await options().toEqual([]);
    await input().press("Enter");
    const both = [li.user, bob.client.user].sort();
    const mentioned = () =>
      expect.poll(async () => (await history(bob))[0]?.mentions.sort());
    await mentioned().toEqual(both);
    await shows(page, ".qr-at").toEqual(["@李 小龙", "@bob"]);

    await act(1, "Edit");
    await input().fill("@all hello @李 小龙.");
    await input().press("Enter");
    await newest(bob).toMatchObject({ mentions: [li.user], mentionAll: true });
    await notes().toEqual([]);
    await send(`@${bob.client.user} and @Li${li.user.slice(2)}, not @nobody.`);
    await mentioned().toEqual(both);

    await stage.show(bob);
    await shows(page, ".qr-at[data-own]").toEqual([
      "@all",
      `@${bob.client.user}`,
    ]);
    await input().fill("@");
    await options().toEqual(["Ann", "李 小龙"]);
    await send("@all!");
    await newest(ann).toMatchObject({
      text: "@all!",
      mentions: [],
      mentionAll: false,
    });
    await look("highlights");
    await button("@李 小龙").click();
    await page.getByRole("dialog").getByText("李 小龙").first().waitFor();
    await page.keyboard.press("Escape");
  });

  test("the picker searches a large group", async () => {
    const [ann, zoe] = await Promise.all([
      stage.user("Ann"),
      stage.user("Zoe"),
    ]);
    await zoe.call("setProfile", { name: "Renée" });
    const others = Array.from({ length: 150 }, (_, i) => `member${100 + i}`);
    const { id } = await ann.call("createConversation", {
      name: "Many",
      preset: Preset.WORK,
      members: [...others, zoe.user],
    });
    await stage.show(ann.conversation(id));
    await input().fill("@member249 @rene");
    await options().toEqual(["Renée"]);
    await input().press("Tab");
    await input().press("Enter");
    await newest(zoe.conversation(id)).toMatchObject({
      text: "@member249 @Renée",
      mentions: ["member249", zoe.user],
    });
  });

  test("the emoji picker searches in both languages, and remembers", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann);
    const search = page.getByRole("searchbox", { name: "Search emoji" });
    const open = async () => {
      await button("Emoji").click();
      await search.waitFor();
    };
    const press = async (keys: string) => {
      for (const key of keys.split(" ")) await page.keyboard.press(key);
    };
    await input().fill("ab");
    await press("ArrowLeft");
    await open();
    await page.keyboard.type("thumbs up");
    await button("Skin tone").click();
    expect(await violations(page)).toEqual([]);
    await page.getByTitle("Dark", { exact: true }).click();
    await shows(page, ".qr-emojis-list button").toEqual(["👍🏿"]);
    await press("Enter");
    await typed().toBe("a👍🏿b");
    await open();
    await search.fill("熊猫");
    await press("ArrowDown Enter x");
    await typed().toBe("a👍🏿🐼xb");
    await reload(ann, `["🐼","👍"]`);
    await open();
    await shows(page, '[aria-label="Recently used"] button').toEqual([
      "🐼",
      "👍🏿",
    ]);
    await photograph(page, "compose-emoji");
    await press("ArrowDown ArrowDown ArrowRight Enter");
    await typed().toContain("😃");
    await open();
    await page.getByTitle("Flags", { exact: true }).click();
    await press("Enter");
    await typed().toContain("🏁");
  });

  test("a message with a file is scheduled, changed, sent now or deleted", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const time = page.getByLabel("Date and time");
    const texts = () => shows(page, ".qr-scheduled .qr-text");
    await page.locator(".qr-main input[type=file]").setInputFiles({
      name: "list.txt",
      mimeType: "text/plain",
      buffer: Buffer.from("milk"),
    });
    await input().fill("Shopping");
    await button("Send later").click();
    await time.fill("2020-01-01T09:00");
    await button("Schedule").click();
    await shows(page, "dialog [role=alert]").toEqual([
      "Choose a time within the next year.",
    ]);
    await button("In an hour").click();
    await look("send-later");
    await button("Schedule").click();
    await typed().toBe("");
    await button("1 scheduled message").waitFor();
    await ann.schedule("From the phone", new Date(Date.now() + 9e8));
    await button("2 scheduled messages").click();
    await texts().toEqual(["Shopping", "From the phone"]);
    await button("Change").first().click();
    await page.locator("dialog textarea").fill("Milk, @bob.");
    await button("Tomorrow morning").click();
    await look("scheduled");
    await button("Save").click();
    await texts().toEqual(["Milk, @bob.", "From the phone"]);
    const [first] = await ann.scheduled();
    expect(new Date(Number(first!.sendMillis)).getHours()).toBe(9);
    expect(await history(bob)).toEqual([]);
    await button("Delete").last().click();
    await page
      .getByRole("dialog", { name: "Delete" })
      .getByText("Delete")
      .last()
      .click();
    await texts().toEqual(["Milk, @bob."]);
    await button("Send now").click();
    await newest(bob).toMatchObject({
      text: "Milk, @bob.",
      mentions: [bob.client.user],
    });
    const { fileId } = (await history(bob))[0]!.elements[0]!.what
      .value as Media;
    expect(await (await bob.download(fileId)).text()).toBe("milk");
    await page.getByText("No scheduled messages").waitFor();
    await page.keyboard.press("Escape");
    await shows(page, ".qr-composer-status button").toEqual([]);
  });

  test("the attach menu leads to files, a poll and disappearing messages", async () => {
    const [ann, bob] = await stage.group({ policy: { change: Who.OWNER } });
    const page = await stage.show(ann);
    const choose = async (item: string) => {
      await button("Attach").click();
      await button(item).click();
    };
    const state = () => shows(page, ".qr-composer-status button");
    const lifetime = () =>
      expect.poll(async () =>
        (await history(bob)).map((m) =>
          Number(m.disappearsMillis - m.timestampMillis),
        ),
      );
    const [chooser] = await Promise.all([
      page.waitForEvent("filechooser"),
      choose("Attach files"),
    ]);
    expect(chooser.isMultiple()).toBe(true);
    await choose("Poll");
    await page.getByLabel("Question").waitFor();
    await page.keyboard.press("Escape");

    await choose("Disappearing messages");
    await page.getByLabel("All new messages").selectOption({ label: "1 day" });
    await page.getByLabel("My next message").selectOption({ label: "1 hour" });
    await look("disappearing");
    await button("Save").click();
    await page.getByRole("dialog").waitFor({ state: "detached" });
    await state().toEqual(["This message disappears after 1 hour"]);
    await send("4711");
    await state().toEqual(["Messages disappear after 1 day"]);
    await send("and now");
    await lifetime().toEqual([86_400_000, 3_600_000]);
    await stage.show(bob);
    await button("Messages disappear after 1 day").click();
    expect(await page.getByLabel("All new messages").isDisabled()).toBe(true);
    await page.keyboard.press("Escape");
  });
});
