import { text } from "@quorate/client";
import { expect, test } from "vitest";
import { photograph, shows, stored, violations } from "./page.js";
import type { Stage } from "./stage.js";

/** Threads, members and the chat list. */
export function panelTests(stage: Stage): void {
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });

  test("a thread is read and answered beside its chat, and search finds its replies", async () => {
    const [ann, bob] = await stage.group();
    const { id: thread } = await ann.send("Lunch?");
    await bob.send({ ...text("At noon"), thread });
    const unread = () =>
      expect.poll(
        async () =>
          (await ann.call("listThreads", { thread })).threads[0]?.unread,
      );
    const page = await stage.show(ann);
    await unread().toBe(1n);
    await page.getByRole("button", { name: /^1 reply.*1 unread/ }).click();
    await unread().toBe(0n);
    await page.keyboard.type("OK\n");
    await shows(page, ".qr-panel .qr-text").toEqual([
      "Lunch?",
      "At noon",
      "OK",
    ]);
    await shows(page, `.qr-main ${stored}`).toEqual(["Lunch?"]);
    await page.keyboard.press("Escape");
    await shows(page, "button:focus").toEqual(["2 replies"]);
    await page.getByRole("searchbox").fill("«at nóon»");
    await shows(page, ".qr-result mark").toEqual(["At noon"]);
    await page.locator(".qr-result").click();
    await shows(page, `.qr-panel ${stored}`).toEqual(["At noon", "OK"]);
    expect(await violations(page)).toEqual([]);
    await photograph(page, "thread");
  });

  test("members are listed, added and removed, and the user leaves", async () => {
    const [ann, bob] = await stage.group();
    const cat = await stage.user("Cat");
    const page = await stage.show(ann);
    await button("Members").click();
    await button("Add people").click();
    await page.getByRole("combobox", { name: "People" }).fill(cat.user);
    await button("Add").click();
    await shows(page, ".qr-member b").toEqual(["Ann", "Bob", "Cat"]);
    expect(await violations(page)).toEqual([]);
    await photograph(page, "members");
    await button("Manage Cat").click();
    await button("Remove").click();
    await page.getByText("Remove Cat from this group?").waitFor();
    await button("Remove").click();
    await shows(page, ".qr-member b").toEqual(["Ann", "Bob"]);
    await bob.add(["dan"]);
    await shows(page, ".qr-member b").toEqual(["Ann", "Bob", "dan"]);
    await button("Leave group").click();
    await button("Leave group").last().click();
    await shows(page, ".qr-hint").toEqual(["No chats yet"]);
    expect(await page.getByRole("alert").allTextContents()).toEqual([]);
  });

  test("a group without a name does not show its id, and the header follows its members", async () => {
    const ann = await stage.user("Ann");
    const group = ann.conversation(
      (await ann.call("createConversation", {})).id,
    );
    const page = await stage.show(group);
    await shows(page, ".qr-title, .qr-chat-title").toEqual([
      "Unnamed group",
      "Unnamed group",
    ]);
    await group.add(["bob"]);
    await shows(page, ".qr-subtitle").toEqual(["2 members"]);
  });

  test("the chat list loads more as it scrolls, and a chat is pinned", async () => {
    const [ann] = await stage.group();
    const made = await Promise.all(
      Array.from({ length: 55 }, (_, i) =>
        ann.client.call("createConversation", { name: `Group ${i}` }),
      ),
    );
    const newest = ann.client.conversation(made[0]!.id);
    await expect
      .poll(
        async () =>
          (await ann.client.call("listChats", { limit: 100 })).chats.length,
      )
      .toBe(56);
    await newest.send("top");
    const page = await stage.show(newest);
    const titlesAt = (top: number) =>
      expect.poll(async () => {
        await page
          .locator(".qr-list")
          .evaluate((list, top) => list.scrollTo({ top }), top);
        return page.locator(".qr-chat-title").allTextContents();
      });
    await titlesAt(1e6).toContain("Tea");
    await page.locator(".qr-chat-row", { hasText: "Tea" }).click();
    await button("Chat options").click();
    await button("Pin").click();
    await titlesAt(0).toEqual(expect.arrayContaining(["Tea", "Group 0"]));
  });
}
