// People use the page that "quorate dev" serves. SCREENSHOTS=DIR keeps pictures of it.
import path from "node:path";
import type { BrowserContext, Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";

describe.runIf(hasChromium)("the demo chat", () => {
  const cluster = Cluster.forTests();
  const errors: string[] = [];
  let context: BrowserContext;
  let tom: Page;
  let jerry: Page;

  beforeAll(async () => {
    const browser = await launch();
    context = await browser.newContext({
      viewport: { width: 1000, height: 660 },
      locale: "en-GB",
    });
    context.setDefaultTimeout(60_000);
    context.on("weberror", (error) => errors.push(error.error().message));
    return () => browser.close();
  });

  async function signIn(user: string): Promise<Page> {
    const page = await context.newPage();
    await page.goto(cluster.chat);
    await page.locator("input:focus").waitFor();
    if (user === "tom") await photograph(page, "sign-in");
    await enter(page, user);
    await page.getByText("On node").waitFor();
    return page;
  }

  /** Types where the focus is. */
  async function enter(page: Page, text: string): Promise<void> {
    await page.keyboard.insertText(text);
    await page.keyboard.press("Enter");
  }

  async function say(page: Page, text: string): Promise<void> {
    await page.locator("#text").focus();
    await enter(page, text);
  }

  async function startChat(
    page: Page,
    users: string,
    title = "",
  ): Promise<void> {
    await page.getByRole("button", { name: "New chat" }).press("Enter");
    await page.keyboard.insertText(users);
    await page.keyboard.press("Tab");
    await enter(page, title);
    await shows(page, "#title").toEqual([title || users]);
  }

  async function openChat(page: Page, title: string): Promise<void> {
    await page
      .locator("#chats a", { has: page.locator("b", { hasText: title }) })
      .press("Enter");
    await shows(page, "#title").toEqual([title]);
  }

  async function sendPicture(page: Page): Promise<void> {
    const url = await page.evaluate(() => {
      const canvas = Object.assign(document.createElement("canvas"), {
        width: 280,
        height: 130,
      });
      const pen = canvas.getContext("2d")!;
      for (const [colour, x, y, radius] of [
        ["#ffd9a8", 0, 0, 400],
        ["#ff9d5c", 200, 55, 26],
        ["#7fb685", 60, 230, 165],
        ["#426a5a", 240, 260, 165],
      ] as const) {
        pen.fillStyle = colour;
        pen.fill(
          new Path2D(`M${x - radius} ${y}a${radius} ${radius} 0 1 0 0 -0.01z`),
        );
      }
      return canvas.toDataURL();
    });
    const buffer = Buffer.from(url.split(",")[1]!, "base64");
    await page
      .locator("#picture")
      .setInputFiles({ name: "hills.png", mimeType: "image/png", buffer });
  }

  const shows = (page: Page, selector: string) =>
    expect.poll(() => page.locator(selector).allTextContents());
  const pictures = (page: Page) =>
    expect.poll(() =>
      page
        .locator("li:not(.unsent) img")
        .evaluateAll((all: HTMLImageElement[]) =>
          all.map((img) => img.naturalWidth),
        ),
    );
  const stored = "li:not(.unsent) .bubble p";

  async function photograph(page: Page, name: string): Promise<void> {
    const dir = process.env.SCREENSHOTS;
    if (!dir) return;
    const before = page.viewportSize()!;
    for (const [device, width, height] of [
      ["desk", 1000, 660],
      ["phone", 390, 760],
    ] as const) {
      await page.setViewportSize({ width, height });
      for (const colorScheme of ["dark", "light"] as const) {
        await page.emulateMedia({ colorScheme });
        await page.screenshot({
          path: path.join(dir, `${name}-${device}-${colorScheme}.png`),
        });
      }
    }
    await page.setViewportSize(before);
  }

  test("two tabs chat as a pair, by keyboard: presence, unread, typing, receipts", async () => {
    tom = await signIn("tom");
    jerry = await signIn("jerry");
    await startChat(tom, "jerry");
    await shows(tom, "#subtitle").toEqual(["Online"]);
    await enter(tom, "Hello!");
    await shows(jerry, "#chats .badge").toEqual(["1"]);
    await shows(tom, ".own small").toEqual([expect.stringMatching(/Sent$/)]);
    await openChat(jerry, "tom");
    await shows(jerry, stored).toEqual(["Hello!"]);
    await shows(jerry, "#chats .badge").toEqual([]);
    await shows(tom, ".own small").toEqual([expect.stringMatching(/Seen$/)]);
    await expect
      .poll(async () => {
        await jerry.locator("#text").fill(`${Math.random()}`);
        return tom.locator("#subtitle").textContent();
      })
      .toBe("jerry is typing…");
    await jerry.locator("#text").clear();
  });

  test("what users write stays text", async () => {
    const markup = `<img src=x onerror="document.title='x'"><b>bold</b>`;
    await say(jerry, markup);
    await shows(tom, stored).toEqual(["Hello!", markup]);
    await shows(tom, "#chats .last").toEqual([markup]);
    expect(await tom.locator("img").count()).toBe(0);
    await say(jerry, "See you in the group");
  });

  test("a group with receipts, reactions and a picture", async () => {
    await startChat(tom, "jerry, spike", "Sunday walk");
    await enter(tom, "Who is coming on Sunday?");
    await openChat(jerry, "Sunday walk");
    await shows(tom, ".own small").toEqual([
      expect.stringMatching(/Seen by 1 of 2$/),
    ]);
    await say(jerry, "I am. We could go up here:");
    await sendPicture(jerry);
    await pictures(tom).toEqual([280]);
    await jerry.getByRole("button", { name: "React" }).first().press("Enter");
    await jerry.keyboard.press("Enter");
    await shows(tom, ".reactions button").toEqual(["👍 1"]);
    await tom.getByRole("button", { name: "👍 1" }).press("Enter");
    await shows(tom, ".reactions [aria-pressed=true]:focus").toEqual(["👍 2"]);
    await say(tom, "Good. I will bring tea and cheese.");
    await shows(tom, ".own small").toEqual([
      expect.any(String),
      expect.stringMatching(/Seen by 1 of 2$/),
    ]);
    await photograph(tom, "group");
  });

  test("both tabs go on when their node is killed, and after a reload", async () => {
    const before = await tom.locator(stored).allTextContents();
    const node = (await tom.locator("#connection").textContent())!.replace(
      "On node ",
      "",
    );
    await say(tom, "one");
    await cluster.kill(node);
    await shows(jerry, stored).toEqual([...before, "one"]);
    await say(jerry, "two");
    await sendPicture(tom);
    await shows(tom, stored).toEqual([...before, "one", "two"]);
    await pictures(jerry).toEqual([280, 280]);
    await shows(tom, "#connection").toEqual([
      expect.stringMatching(`On node (?!${node})`),
    ]);
    await openChat(tom, "jerry");
    await say(tom, "three");
    await shows(jerry, "#chats .last").toEqual(["three", "tom: Attachment"]);
    await jerry.reload();
    await shows(jerry, stored).toEqual([...before, "one", "two"]);
    await shows(jerry, "#chats .badge").toEqual(["1"]);
  });

  test("a phone shows the list or the chat, and nothing is too wide", async () => {
    await jerry.setViewportSize({ width: 320, height: 600 });
    await say(jerry, "w".repeat(200));
    await shows(jerry, stored).toContain("w".repeat(200));
    expect(await jerry.locator("nav").isVisible()).toBe(false);
    expect(
      await jerry
        .locator("html, #scroller")
        .evaluateAll((all) =>
          all.every((one) => one.scrollWidth <= one.clientWidth),
        ),
    ).toBe(true);
    await jerry.keyboard.press("Escape");
    await shows(jerry, "#chats a:focus b").toEqual(["Sunday walk"]);
    await photograph(jerry, "list");
  });

  test("who closes the tab is shown as gone", async () => {
    await jerry.close();
    await shows(tom, "#subtitle").toEqual([
      expect.stringMatching(/^Last seen/),
    ]);
    expect(errors).toEqual([]);
  });
});
