// Search, threads, mentions, topics, the chat list, and what must not blank the page.
import { Preset, text, type Client, type Conversation } from "@quorate/client";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import { onScreen, photograph, shows, stored, violations } from "./page.js";
import { Stage, fill, nth } from "./stage.js";

describe.runIf(hasChromium)("finding", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const tab = (name: string) => stage.page.getByRole("tab", { name });
  const row = (hasText: string) =>
    stage.page.locator(".qr-chat-row", { hasText });
  /** Polls the labels of the badges inside an element. */
  const marks = (selector: string) =>
    expect.poll(() =>
      stage.page
        .locator(`${selector} span[role=img]:not(.qr-online)`)
        .evaluateAll((all) => all.map((one) => one.ariaLabel)),
    );
  const check = async (name: string) => {
    expect(await violations(stage.page)).toEqual([]);
    await photograph(stage.page, `find-${name}`);
  };
  const fromMenu = async (title: string, item: string) => {
    await row(title).click({ button: "right" });
    await button(item).click();
  };
  const direct = async (from: Client, to: Client) =>
    from.conversation((await from.call("openPair", { user: to.user })).id);
  const group = async (owner: Client, name: string, members: string[] = []) =>
    owner.conversation(
      (await owner.call("createConversation", { name, members })).id,
    );
  const listed = (client: Client) =>
    expect.poll(
      async () => (await client.call("listChats", { limit: 100 })).chats.length,
    );
  const closed = { setup: { owner: "kit" } } as const;

  test("fault 8: one box finds chats, people and messages, also beyond the loaded list", async () => {
    const [ann, bob] = await stage.group();
    const alice = await stage.user("Alice");
    const wukong = await stage.user("Monkey");
    await alice.call("setProfile", { name: "Alice Liddell" });
    await wukong.call("setProfile", { name: "孙悟空" });
    await (await direct(alice, ann.client)).send("Curiouser");
    const old = await group(ann.client, "Alice's party", [wukong.user]);
    await old.send("Cake");
    await Promise.all(
      Array.from({ length: 55 }, (_, i) => group(ann.client, `Group ${i}`)),
    );
    await listed(ann.client).toBe(58);
    await bob.send("Has anybody seen Alice?");
    const page = await stage.show(ann);
    const search = page.getByRole("searchbox", { name: "Search", exact: true });
    await search.fill("alice");
    await shows(page, ".qr-section-title, .qr-found b, .qr-snippet").toEqual([
      "Chats",
      "Alice's party",
      "Alice Liddell",
      "People",
      "Alice Liddell",
      "Messages",
      "Bob: Has anybody seen Alice?",
    ]);
    await check("search");
    await search.press("Enter");
    await shows(page, ".qr-title").toEqual(["Alice's party"]);

    await search.fill("group");
    await button("Show 51 more").click();
    await shows(page, ".qr-show-more").toEqual([]);
    await search.fill("nobody has this");
    await page.getByText("Nothing found").waitFor();
    await search.fill("悟空");
    await shows(page, ".qr-found b").toEqual(["孙悟空"]);
    await page.locator(".qr-found").click();
    await page.getByRole("dialog").getByText(wukong.user).first().waitFor();
    await page.keyboard.press("Escape");
  });

  test("fault 14: a search in a chat stays open, and steps through its hits", async () => {
    const [ann, bob] = await stage.group();
    await fill(bob, 1, 130);
    await ann.markRead(130n);
    const page = await stage.show(ann);
    await button("Search this chat").click();
    const search = page.getByRole("searchbox", { name: "Search this chat" });
    await search.fill("5.");
    await page.locator(".qr-result", { hasText: "#75." }).click();
    await onScreen(page).toContain(nth(75));
    expect(await search.inputValue()).toBe("5.");
    await shows(page, ".qr-search-steps small").toEqual(["6 of 13"]);
    await check("hits");

    const before = page.viewportSize()!;
    onTestFinished(() => page.setViewportSize(before));
    await page.setViewportSize({ width: 390, height: 700 });
    await button("Older result").click();
    await onScreen(page).toContain(nth(65));
    await button("Show all results").click();
    await shows(page, ".qr-result[aria-current=true] .qr-snippet").toEqual([
      expect.stringContaining("#65."),
    ]);
    await onScreen(page).toEqual([]);
  });

  test("fault 14: each chat and the list keep their scroll positions", async () => {
    const [ann, bob] = await stage.group();
    await Promise.all(
      Array.from({ length: 20 }, (_, i) => group(ann.client, `Group ${i}`)),
    );
    await listed(ann.client).toBe(21);
    await fill(bob, 1, 200);
    await ann.markRead(200n);
    const page = await stage.show(ann);
    await onScreen(page).toContain(nth(200));
    const top = async () =>
      (await page.locator('[data-seq="120"]').boundingBox())!.y;
    await expect
      .poll(async () => {
        await page
          .locator(".qr-scroller")
          .evaluate((one) => one.scrollBy(0, -300));
        return page.locator('[data-seq="112"]').count();
      })
      .toBe(1);
    // The list replaces its rows while an older page comes in, so the row is looked up anew each time.
    await expect
      .poll(() =>
        page.locator(".qr-scroller").evaluate((scroller) => {
          const row = scroller.querySelector('[data-seq="120"]');
          if (!row) return false;
          const { top } = scroller.getBoundingClientRect();
          const distance = row.getBoundingClientRect().top - top - 123;
          scroller.scrollBy(0, distance);
          return Math.abs(distance) < 1;
        }),
      )
      .toBe(true);
    await onScreen(page).toContain(nth(120));
    const list = page.locator(".qr-list");
    await list.evaluate((one) => one.scrollTo(0, 30));
    const before = await top();

    await page.locator(".qr-chat-row").nth(3).press("Enter");
    await shows(page, ".qr-title").toEqual([expect.stringMatching(/^Group/)]);
    await fill(bob, 201, 202);
    await tab("Threads").click();
    await tab("Chats").click();
    expect(await list.evaluate((one) => one.scrollTop)).toBe(30);
    await row("Tea").press("Enter");
    await expect.poll(top).toBeCloseTo(before, -0.5);

    await button("Jump to latest").click();
    await onScreen(page).toContain(nth(202));
    await marks(".qr-chat-row").toEqual([]);
    await page.locator(".qr-chat-row").nth(3).press("Enter");
    await row("Tea").click();
    await onScreen(page).toContain(nth(202));
  });

  test("fault 3: replies in threads and mentions are noticed", async () => {
    const [ann, bob] = await stage.group();
    const { id: thread } = await ann.send("Lunch?");
    await ann.markRead((await fill(bob, 2, 41)).at(-1)!.seq);
    const page = await stage.show(ann, closed);
    const mentions = [ann.client.user];
    await bob.send({ ...text("At noon, Ann"), thread, mentions });
    await marks(".qr-chat-row").toEqual([
      "You were mentioned",
      "1 unread thread",
    ]);
    await marks("[role=tablist]").toEqual(["1 unread", "1 unread"]);
    await tab("Mentions").click();
    await shows(page, ".qr-snippet").toEqual(["Bob: At noon, Ann"]);
    await check("mentions");
    await tab("Threads").click();
    await bob.send({ ...text("Or later"), thread });
    await shows(page, ".qr-snippet").toEqual(["Ann: Lunch?"]);
    await marks(".qr-result").toEqual(["You were mentioned", "2 unread"]);
    await check("threads");

    await tab("Chats").click();
    await row("Tea").click();
    await page.locator(".qr-thread-notice button").waitFor();
    await check("notice");
    await page.locator(".qr-thread-notice button").click();
    await shows(page, `.qr-panel ${stored}`).toEqual([
      "At noon, Ann",
      "Or later",
    ]);
    await marks(".qr-sidebar").toEqual([]);

    await tab("Threads").click();
    await button("Unfollow").click();
    await shows(page, ".qr-result").toEqual([]);
    await button("Follow").click();
    await shows(page, ".qr-snippet").toEqual(["Ann: Lunch?"]);
    await check("thread");
    await button("Close").click();
    await bob.send({ ...text("Well?"), thread });
    await marks(".qr-result").toEqual(["1 unread"]);
    await button("List options").click();
    await button("Mark all threads as read").click();
    await marks(".qr-sidebar").toEqual([]);
    await shows(page, ".qr-thread-notice").toEqual([]);
  });

  test("fault 3: several unread threads are listed, and one opens without its root", async () => {
    const [ann, bob] = await stage.group();
    const [lost, kept] = [await ann.send("Lost"), await ann.send("Kept")];
    await ann.call("hideMessages", { ids: [lost.id] });
    for (const { id } of [lost, kept])
      await bob.send({ ...text("Yes"), thread: id });
    const page = await stage.show(ann);
    await button("2 unread threads").click();
    await shows(page, ".qr-snippet").toEqual([
      "Ann: Kept",
      "The first message is not available.",
    ]);
    await page.locator(".qr-result").last().click();
    await shows(page, `.qr-panel ${stored}`).toEqual(["Yes"]);
    await button("Unfollow").waitFor();
    await marks(".qr-chat-row").toEqual(["1 unread thread"]);
    expect(await page.getByRole("alert").allTextContents()).toEqual([]);
  });

  test("a community's topics are listed, opened, created, renamed and deleted", async () => {
    const [ann, bob] = await Promise.all([
      stage.user("Ann"),
      stage.user("Bob"),
    ]);
    const { id } = await ann.call("createConversation", {
      name: "Town",
      preset: Preset.COMMUNITY,
      members: [bob.user],
    });
    const town = ann.conversation(id);
    const news = bob.conversation(
      (await town.call("createTopic", { name: "News" })).id,
    );
    await news.send("The bridge is open");
    const page = await stage.show(town);
    await shows(page, ".qr-preview").toEqual([
      "# News · Bob: The bridge is open",
    ]);
    await marks(".qr-chat-row").toEqual(["1 unread topic"]);
    await news.send("And the market");
    await marks(".qr-topic-bar").toEqual(["2 unread"]);
    await shows(page, ".qr-preview").toEqual(["# News · Bob: And the market"]);
    expect(await page.getByText("No messages yet").count()).toBe(0);
    await button("All topics").click();
    await marks(".qr-topic").toEqual(["2 unread"]);
    await check("topics");
    await page.locator(".qr-topic .qr-row").click();
    await shows(page, stored).toEqual(["The bridge is open", "And the market"]);
    await marks(".qr-chat-row").toEqual([]);
    await shows(page, ".qr-chat-row[aria-current=true] b").toEqual(["Town"]);
    await shows(page, ".qr-subtitle").toEqual(["Town"]);
    await check("topic");
    await button("Chat options").click();
    await button("Mute").click();
    await button("Chat options").click();
    await button("Unmute").click();

    const name = async (text: string) => {
      await page.getByRole("textbox", { name: "Name", exact: true }).fill(text);
      await page.keyboard.press("Enter");
    };
    const options = async (item: string) => {
      await button("Topic options").last().click();
      await button(item).click();
    };
    await button("All topics").click();
    await button("New topic").click();
    await name("Sport");
    await shows(page, ".qr-title").toEqual(["Sport"]);
    await button("All topics").click();
    await shows(page, ".qr-topic b").toEqual(["News", "Sport"]);
    await options("Rename topic");
    await name("Football");
    await shows(page, ".qr-title").toEqual(["Football"]);
    await options("Delete topic");
    await button("Delete topic").click();
    await shows(page, ".qr-topic-bar bdi").toEqual(["General", "# News"]);
    await shows(page, ".qr-title").toEqual(["Town"]);

    await stage.show(bob.conversation(id));
    await button("All topics").click();
    await shows(page, ".qr-topic b").toEqual(["News"]);
    await shows(page, ".qr-new-topic, .qr-topic [aria-haspopup]").toEqual([]);
  });

  test("a row's menu pins, mutes, marks, clears and deletes a chat", async () => {
    const [ann, bob] = await stage.group();
    const { id: thread } = await ann.send("Lunch?");
    await bob.send("Tea first");
    await bob.send({ ...text("At noon"), thread });
    const cake = await group(ann.client, "Cake");
    await cake.send("Flour");
    const page = await stage.show(cake);
    await marks(".qr-chat-row").toEqual(["1 unread thread", "1 unread"]);
    await row("Tea").hover();
    await button("Chat menu").last().click();
    await button("Mute").waitFor();
    await check("menu");
    await button("Mark as read").click();
    await marks(".qr-chat-row").toEqual([]);
    await fromMenu("Tea", "Pin");
    await shows(page, ".qr-chat-title").toEqual(["Tea", "Cake"]);
    await fromMenu("Tea", "Mute");
    await row("Tea").getByRole("img", { name: "Muted" }).waitFor();

    await fromMenu("Tea", "Mark as unread");
    await marks(".qr-chat-row").toEqual(["Marked as unread"]);
    await row("Tea").click();
    await marks(".qr-chat-row").toEqual([]);
    await fromMenu("Cake", "Mark as unread");
    await marks(".qr-chat-row").toEqual(["Marked as unread"]);
    await button("List options").click();
    await button("Mark all chats as read").click();
    await marks(".qr-chat-row").toEqual([]);

    await shows(page, stored).toEqual(["Lunch?", "Tea first"]);
    await fromMenu("Tea", "Clear history");
    await page.getByRole("dialog", { name: "Clear history" }).waitFor();
    await button("Clear history").click();
    await shows(page, stored).toEqual([]);
    await fromMenu("Tea", "Delete chat");
    await page.getByRole("dialog", { name: "Delete chat" }).waitFor();
    await button("Delete chat").click();
    await shows(page, ".qr-chat-title, .qr-title").toEqual(["Cake"]);
  });

  test("folders are created, filled, renamed and deleted, and filter the list", async () => {
    const [ann] = await stage.group();
    const cake = await group(ann.client, "Cake");
    const page = await stage.show(cake);
    const name = async (text: string) => {
      await page.getByRole("textbox", { name: "Name", exact: true }).fill(text);
      await page.keyboard.press("Enter");
    };
    await fromMenu("Tea", "Folders");
    await button("New folder").click();
    await name("Work");
    await page.getByRole("checkbox", { name: "Work", checked: true }).waitFor();
    await button("New folder").click();
    await name("Work");
    await page.getByRole("dialog").getByRole("alert").waitFor();
    await name("Home");
    await page.getByRole("checkbox", { name: "Home", checked: true }).click();
    await page
      .getByRole("checkbox", { name: "Home", checked: false })
      .waitFor();
    await check("folders");
    await button("Rename folder").first().click();
    await name("Office");
    await shows(page, "dialog").toHaveLength(1);
    await button("Close").click();

    await button("Home").click();
    await page.getByText("This folder is empty").waitFor();
    await button("Office").click();
    await shows(page, ".qr-chat-title").toEqual(["Tea"]);
    await check("folder");
    await button("List options").click();
    await button("Folders").click();
    await button("Delete folder").first().click();
    await page
      .getByRole("dialog", { name: "Delete folder" })
      .getByRole("button", { name: "Delete folder" })
      .click();
    await shows(page, ".qr-filter").toEqual(["All", "Home"]);
    await shows(page, ".qr-chat-title").toHaveLength(2);
  });

  test("the chat picker chooses chats and people", async () => {
    const [ann, bob] = await stage.group();
    const cake = await group(ann.client, "Cake");
    await bob.send("Pass it on");
    const page = await stage.show(ann);
    await page.locator(stored).hover();
    await button("More actions").click();
    await button("Forward").click();
    await page.getByRole("checkbox", { name: "Cake" }).click();
    await check("picker");
    await page.getByRole("dialog").getByRole("searchbox").fill("bob");
    await page.getByRole("checkbox", { name: "Bob" }).click();
    await shows(page, ".qr-chosen").toEqual(["Cake, Bob"]);
    await button("Forward").click();
    for (const chat of [cake, await direct(bob.client, ann.client)])
      await expect
        .poll(async () => (await chat.history()).messages.length)
        .toBe(1);
  });

  /** Replaces every text node by a `<font>`, now and whenever one appears, as Chrome's translator does. */
  async function translate(page: Page): Promise<void> {
    const observer = await page.evaluateHandle(() => {
      const replace = () => {
        const walker = document.createTreeWalker(
          document.body,
          NodeFilter.SHOW_TEXT,
        );
        const nodes: Text[] = [];
        while (walker.nextNode()) nodes.push(walker.currentNode as Text);
        for (const node of nodes) {
          if (node.parentElement!.closest("font, textarea, option")) continue;
          const font = document.createElement("font");
          font.textContent = node.data;
          node.replaceWith(font);
        }
      };
      const observer = new MutationObserver(replace);
      observer.observe(document.body, { childList: true, subtree: true });
      replace();
      return observer;
    });
    onTestFinished(() => observer.evaluate((one) => one.disconnect()));
  }

  test("fault 5: a translated page keeps working and stays current", async () => {
    const [ann, bob] = await stage.group();
    const chat = await direct(ann.client, bob.client);
    const reply = bob.client.conversation(chat.id);
    const { id } = await chat.send("Hello");
    const page = await stage.show(chat);
    const preview = `[data-conversation="${chat.id}"] .qr-preview`;
    const intact = async () => {
      await shows(page, ".qr-failure").toEqual([]);
      expect(await page.getByText("cannot be shown").count()).toBe(0);
    };
    await shows(page, preview).toEqual(["You: Hello"]);
    await translate(page);
    const answer = await reply.send("Hi there");
    await shows(page, preview).toEqual(["Hi there"]);
    await reply.edit(
      { id: answer.id, editedMillis: 0n },
      "See example.com now",
    );
    await shows(page, stored).toEqual(["Hello", "See example.com now"]);
    for (const who of [reply, chat])
      await who.call("react", { id, emoji: "👍" });
    await shows(page, ".qr-reaction").toEqual(["👍 2"]);
    await reply.send({ ...text("In a thread"), thread: id });
    await reply.recall(answer.id);
    await page.locator(".qr-scroller").getByText("Message recalled").waitFor();
    await page.locator("textarea").fill("A draft");
    await intact();

    await row("Tea").click();
    await shows(page, preview).toEqual(["Draft: A draft"]);
    await button("Members").click();
    await bob.client.call("setProfile", { name: "Robert" });
    await page.locator(".qr-panel").getByText("Robert").waitFor();
    await bob.send("Hello again");
    await intact();
    const search = page.getByRole("searchbox", { name: "Search", exact: true });
    await search.fill("hel");
    await shows(page, ".qr-result mark").toEqual(["Hel", "Hel"]);
    await search.fill("again");
    await shows(page, ".qr-snippet").toEqual(["Robert: Hello again"]);
    await search.clear();
    await tab("Threads").click();
    await page.locator(".qr-result").click();
    await button("Unfollow").click();
    await button("Follow").waitFor();
    for (const name of ["Mentions", "Contacts", "Chats"])
      await tab(name).click();
    await intact();
  });

  test("fault 5: a bad locale falls back", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Hello");
    for (const [locale, title, lang] of [
      ["zh_CN", "聊天", "zh-CN"],
      ["zh_CN.UTF-8", "聊天", "zh-CN"],
      ["not a locale", "Chats", "en"],
    ]) {
      const page = await stage.show(ann, { locale });
      await shows(page, ".qr-sidebar-header h2").toEqual([title]);
      await shows(page, stored).toEqual(["Hello"]);
      expect(await page.locator(".qr-root").getAttribute("lang")).toBe(lang);
    }
  });

  test("fault 5: a failing component takes only its own part", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Hello");
    const page = await stage.show(ann, closed);
    await row("Tea").click();
    const parts = {
      ChatRow: ".qr-chat-row",
      NewChat: "[aria-label='New chat']",
      ConversationHeader: ".qr-title",
      Composer: "textarea",
    };
    const options = await stage.options(ann.client.user);
    const breakOnly = (name: string) =>
      page.evaluate((view) => window.show(view), {
        user: ann.client.user,
        options,
        conversation: "",
        setup: { owner: "kit" as const, broken: [name as "ChatRow"] },
      });
    const retryAll = () =>
      button("Retry").evaluateAll((all: HTMLElement[]) => {
        for (const one of all) one.click();
        return all.length;
      });
    for (const [name, selector] of Object.entries(parts)) {
      await breakOnly(name);
      await shows(page, ".qr-failure span").toEqual([
        "This could not be shown.",
      ]);
      for (const other of Object.values(parts))
        await shows(page, other).toHaveLength(other === selector ? 0 : 1);
      await shows(page, stored).toEqual(["Hello"]);
      await breakOnly("Markdown");
      // A row also recovers by itself when its chat changes, as by being read. Its button is then gone.
      if (name === "ChatRow") await expect.poll(retryAll).toBe(0);
      else await button("Retry").click();
      await shows(page, selector).toHaveLength(1);
    }
    await breakOnly("SearchResults");
    await button("Search this chat").click();
    await page.keyboard.type("h");
    await shows(page, ".qr-panel .qr-failure").toHaveLength(1);
    await shows(page, stored).toEqual(["Hello"]);
  });

  test("fault 14: an initial is a whole character", async () => {
    const ann = await stage.user("Ann");
    const initials = ["🇨🇳", "👩‍👩‍👧", "e\u0301", "👍🏽", "孙"];
    let last: Conversation | undefined;
    for (const initial of initials) last = await group(ann, `${initial} club`);
    const page = await stage.show(last!);
    await expect
      .poll(async () =>
        (
          await page.locator(".qr-chat-row .qr-avatar").allTextContents()
        ).sort(),
      )
      .toEqual(initials.sort());
  });

  // This comes last, because the app's later users would have the chat too.
  test("the announcements offer only what the cluster allows", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann);
    await stage.api("create_conversation", { id: "shop", kind: "KIND_SYSTEM" });
    const message = { text: "Sale" };
    await stage.api("announce", { account: "shop", everyone: true, message });
    await row("Announcements").click();
    await shows(page, ".qr-system .qr-text").toEqual(["Sale"]);
    await marks(".qr-chat-row").toEqual([]);
    await page.locator(".qr-composer-denied").waitFor();
    await shows(page, ".qr-subtitle").toEqual([""]);
    expect(await button("Members").count()).toBe(0);
    await row("Announcements").click({ button: "right" });
    await button("Pin").waitFor();
    for (const name of ["Mute", "Clear history", "Delete chat"])
      expect(await button(name).count()).toBe(0);
  });
});
