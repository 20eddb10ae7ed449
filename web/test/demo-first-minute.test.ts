// What a newcomer sees after "make run". SCREENSHOTS=DIR keeps pictures, and chat.png is the README's.
import type { Page } from "playwright-core";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import {
  photograph,
  pictures,
  reloadPage,
  shows,
  stored,
  violations,
} from "./react/page.js";

describe.runIf(hasChromium)("the demo's first minute", () => {
  const cluster = Cluster.forTests({ args: ["--samples"] });
  const errors: string[] = [];
  let page: Page;

  beforeAll(async () => {
    const browser = await launch();
    page = await browser.newPage({
      viewport: { width: 1280, height: 890 },
      locale: "en-GB",
      reducedMotion: "reduce",
    });
    page.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
    page.on("pageerror", (error) => errors.push(error.message));
    await page.goto(cluster.chat);
    return () => browser.close();
  });
  afterEach(() => expect(errors.splice(0)).toEqual([]));

  const click = (name: string) =>
    page.getByRole("button", { name, exact: true }).click();
  const node = (state: string) => page.locator(`.node[data-state=${state}]`);
  const lastAnswer = () =>
    expect.poll(() => page.locator(".qr-markdown").last().textContent());

  async function enter(name: string, text: string): Promise<void> {
    await page.getByRole("textbox", { name }).fill(text);
    await page.keyboard.press("Enter");
  }

  async function follow(name: string, title: string): Promise<void> {
    await page.getByRole("link", { name }).click();
    await shows(page, ".qr-title").toEqual([title]);
  }

  test("it opens in a lively group, where the assistant answers", async () => {
    await enter("Your name", "Tom");
    await shows(page, ".qr-title").toEqual(["Tea party"]);
    await shows(page, ".qr-at[data-own]").toEqual(["@Tom"]);
    await shows(page, ".qr-album > *").toHaveLength(3);
    await pictures(page).not.toContain(0);
    await page.getByRole("button", { name: /Pinned.*Tea is at six/ }).waitFor();
    await node("leader").waitFor();
    expect(await violations(page)).toEqual([]);
    if (process.env.SCREENSHOTS)
      await page.screenshot({ path: `${process.env.SCREENSHOTS}/chat.png` });
    await photograph(page, "first-screen");
    await page.getByText("0:06").waitFor();
    await click("Earl Grey 1");
    await page.getByRole("button", { name: "Earl Grey 2" }).waitFor();
    await enter("Message", "Hello!");
    await lastAnswer().toMatch(/^Welcome.*scripted/s);
    await page.keyboard.type("How do calls work? @Sample");
    await page.getByRole("option", { name: "Sample Assistant" }).click();
    await click("Send");
    await lastAnswer().toMatch(/LiveKit.*scripted/s);
  });

  test("one click kills the chat's leader: messages go on, and it catches up", async () => {
    await node("leader").getByRole("button").click();
    await shows(page, ".drill li").toEqual([
      expect.stringMatching(/^Killed n\d/),
      expect.stringMatching(/^5 of 5 messages stored/),
      expect.stringMatching(/has caught up/),
    ]);
    await shows(page, `${stored}:has-text("Test message")`).toHaveLength(5);
    await photograph(page, "failover");
  });

  test("a node that stays down falls behind, and without a quorum messages wait", async () => {
    await page.getByLabel("After a kill").uncheck();
    await click("Kill n1");
    await enter("Message", "Two are enough");
    await shows(page, stored).toContain("Two are enough");
    await node("down").getByText("behind").waitFor();
    await click("Kill n2");
    await page.getByText("No quorum").waitFor();
    await enter("Message", "One is not");
    await shows(page, ".qr-unsent .qr-text").toEqual(["One is not"]);
    expect(await violations(page)).toEqual([]);
    await photograph(page, "no-quorum");
    await reloadPage(page);
    await click("Restart n1");
    await click("Restart n2");
    await shows(page, stored).toContain("One is not");
    await expect.poll(() => node("follower").count()).toBe(2);
  });

  test("only the demo's own page can kill a node", async () => {
    const kill = async (base: string, name: string, headers = {}) =>
      (
        await fetch(new URL(`/nodes/${name}/kill`, base), {
          method: "POST",
          headers,
        })
      ).status;
    expect(
      await kill(cluster.chat, "n3", { Origin: "https://example.org" }),
    ).toBe(403);
    expect(await kill(cluster.chat, "n9")).toBe(404);
    expect(await kill(cluster.servers[2]!, "n3")).toBe(404);
  });

  test("the tour leads to the assistant, a live room and a community", async () => {
    await follow("Ask the assistant", "Sample Assistant");
    await enter("Message", "What if a node crashes?");
    await lastAnswer().toMatch(/Raft log.*scripted/s);
    await photograph(page, "assistant");
    await follow("Visit a live room", "Croquet final");
    await shows(page, stored).toContain("My hedgehog has just walked off.");
    await expect.poll(() => page.locator(stored).count()).toBeGreaterThan(3);
    await photograph(page, "room");
    await follow("Explore a community", "Wonderland");
    await page.getByRole("button", { name: "Riddles" }).click();
    await shows(page, stored).toContain("I haven't the slightest idea.");
  });

  test("an invite link survives the sign-in", async () => {
    await click("Members");
    await click("Invite");
    await click("Create link");
    const url = await page.getByLabel("Invite link").inputValue();
    const guest = await page.context().browser()!.newPage({ locale: "en-GB" });
    await guest.goto(url);
    await guest.getByLabel("Your name").fill("Jerry");
    await guest.keyboard.press("Enter");
    await guest
      .getByRole("dialog")
      .getByRole("button", { name: "Open" })
      .click();
    await shows(guest, ".qr-title").toEqual(["Wonderland"]);
    await guest.locator(".qr-chat-row", { hasText: "Tea party" }).click();
    await shows(guest, stored).toContain("Two are enough");
    await shows(guest, `${stored}:has-text("Test message")`).toEqual([]);
  });
});
