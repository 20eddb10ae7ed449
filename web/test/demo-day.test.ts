// Three new users spend a day in the demo chat, without the command line. SCREENSHOTS=DIR keeps pictures.
import path from "node:path";
import type { Browser, BrowserContext, Page } from "playwright-core";
import { afterEach, beforeAll, describe, expect, test } from "vitest";
import { browsers, type BrowserName } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import {
  photograph,
  reloadPage,
  sendPicture,
  shows,
  stored,
  typeInto,
} from "./react/page.js";

const photo = path.join(
  import.meta.dirname,
  "../../cmd/quorate/dev_sample.jpg",
);

for (const name of ["Chromium", "Firefox"] as const)
  describe.runIf(browsers[name].enabled)(
    `a day in the demo chat, in ${name}`,
    () => day(name),
  );

function day(browserName: BrowserName): void {
  const cluster = Cluster.forTests({ args: ["--nodes=1", "--samples"] });
  const problems: string[] = [];
  let browser: Browser;
  let ann: Page;
  let bob: Page;
  let cat: Page;

  beforeAll(async () => {
    browser = await browsers[browserName].launch();
    [ann, bob, cat] = [
      await signIn("ann"),
      await signIn("bob"),
      await signIn("cat"),
    ];
    return () => browser.close();
  });
  afterEach(() => expect(problems.splice(0)).toEqual([]));

  async function signIn(user: string, context?: BrowserContext): Promise<Page> {
    context ??= await browser.newContext({
      viewport: { width: 1180, height: 760 },
      locale: "en-GB",
      reducedMotion: "reduce",
    });
    context.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
    const page = await context.newPage();
    page.on("pageerror", (error) => problems.push(error.message));
    page.on("console", (line) => {
      if (/Content Security Policy/.test(line.text()))
        problems.push(line.text());
    });
    await page.goto(cluster.chat);
    await typeInto(page.getByLabel("Your name"), user);
    await click(page, "Sign in");
    await page.getByText("On node").waitFor();
    return page;
  }

  const click = (page: Page, name: string) =>
    page.getByRole("button", { name, exact: true }).click();
  const press = (page: Page, name: string) =>
    page
      .getByRole("dialog")
      .last()
      .getByRole("button", { name, exact: true })
      .click();
  const tab = (page: Page, name: string) =>
    page.getByRole("tab", { name }).click();

  async function pick(page: Page, text: string, name: string): Promise<void> {
    await typeInto(page.getByRole("combobox", { name: "People" }), text);
    await page
      .getByRole("option", { name })
      .filter({ hasNotText: "Use as an ID" })
      .click();
  }

  async function open(page: Page, title: string): Promise<void> {
    await tab(page, "Chats");
    await page.locator(`.qr-chat-title:text-is("${title}")`).click();
    await shows(page, ".qr-title").toEqual([title]);
  }

  async function say(page: Page, text: string): Promise<void> {
    await typeInto(page.getByRole("textbox", { name: "Message" }), text);
    await page.keyboard.press("Enter");
    await shows(page, stored).toContain(text);
  }

  test("they set up profiles, and become friends", async () => {
    await tab(ann, "Settings");
    await typeInto(ann.getByRole("textbox", { name: "Name" }), "Ann Lee");
    await ann.locator(".qr-photo-field input").setInputFiles(photo);
    await ann.locator(".qr-photo-field img").waitFor();
    await click(ann, "Save");
    await shows(ann, ".account h1").toEqual(["Ann Lee"]);
    await photograph(ann, "day-settings");
    for (const page of [bob, cat]) {
      await tab(page, "Contacts");
      await click(page, "Add friend");
      await pick(page, "lee", "Ann Lee");
      await press(page, "Add friend");
      await press(page, "Send request");
      await shows(page, ".qr-profile-note").toEqual(["Request sent"]);
      await shows(page, "dialog").toHaveLength(1); // the form has a Close button too
      await press(page, "Close");
    }
    await tab(ann, "Contacts");
    await shows(ann, ".qr-request b").toEqual(["bob", "cat"]);
    for (const name of ["bob", "cat"])
      await ann
        .locator(".qr-request", { hasText: name })
        .getByRole("button", { name: "Accept" })
        .click();
    await shows(ann, ".qr-friend b").toEqual(["bob", "cat"]);
    await expect
      .poll(() =>
        bob
          .locator(".qr-friend img")
          .evaluate((img: HTMLImageElement) => [
            img.naturalWidth,
            img.naturalHeight,
          ]),
      )
      .toEqual([320, 320]);
  });

  test("they form a group, share a photo and vote", async () => {
    await tab(ann, "Chats");
    await click(ann, "New chat");
    await pick(ann, "", "bob");
    await pick(ann, "ca", "cat");
    await typeInto(ann.getByLabel("Group name"), "Sunday walk");
    await press(ann, "Start");
    await shows(ann, ".qr-title").toEqual(["Sunday walk"]);
    await say(ann, "Shall we climb the beacon?");
    for (const page of [bob, cat]) await open(page, "Sunday walk");
    await sendPicture(bob);
    await expect
      .poll(() =>
        cat
          .locator(".qr-bubble img")
          .evaluateAll((all: HTMLImageElement[]) =>
            all.map((img) => img.naturalWidth),
          ),
      )
      .toEqual([280]);
    await click(ann, "Attach");
    await click(ann, "Poll");
    await typeInto(ann.getByLabel("Question"), "When?");
    await typeInto(ann.getByRole("textbox", { name: "Option 1" }), "Nine");
    await typeInto(ann.getByRole("textbox", { name: "Option 2" }), "Noon");
    await ann.getByRole("dialog").locator(".qr-primary").click();
    for (const page of [bob, cat])
      await page.getByRole("button", { name: /^Noon/ }).click();
    await ann.getByRole("button", { name: "Noon 2" }).waitFor();
    await click(ann, "Members");
    await click(ann, "Group settings");
    await ann.locator("dialog input[type=file]").setInputFiles(photo);
    await ann.locator("dialog img").waitFor();
    await typeInto(
      ann.getByRole("textbox", { name: "Announcement" }),
      "We meet at noon",
    );
    await press(ann, "Save");
    await cat.locator(".qr-header img").waitFor();
    await shows(cat, ".qr-announcement").toEqual(["We meet at noon"]);
    await photograph(ann, "day-group");
  });

  test("they call and search", async () => {
    await tab(bob, "Contacts");
    await bob.locator(".qr-friend").click();
    await photograph(bob, "day-profile");
    await press(bob, "Voice call");
    await click(ann, "Accept");
    for (const page of [ann, bob])
      await page.getByText("In call", { exact: true }).waitFor();
    await click(bob, "Hang up");
    await ann
      .getByRole("button", { name: "Hang up" })
      .waitFor({ state: "detached" });

    await open(cat, "Alice");
    await typeInto(cat.getByRole("searchbox"), "beacon");
    await cat.locator(".qr-result").click();
    await shows(cat, ".qr-title").toEqual(["Sunday walk"]);
  });

  test("one blocks another, and leaves", async () => {
    await click(cat, "Members");
    await cat.locator(".qr-member", { hasText: "bob" }).click();
    await press(cat, "Send message");
    await shows(cat, ".qr-title").toEqual(["bob"]);
    await say(cat, "Stop calling");
    await click(cat, "Profile");
    await press(cat, "Block");
    await cat.getByText("This ends your friendship").waitFor();
    await press(cat, "Block");
    // The block can show before its response closes the confirmation, which has a Close button too.
    await cat
      .getByText("This ends your friendship")
      .waitFor({ state: "detached" });
    await cat
      .getByRole("dialog", { name: "Profile" })
      .getByRole("button", { name: "Unblock" })
      .waitFor();
    await press(cat, "Close");
    await cat
      .locator(".qr-main")
      .getByText("You have blocked this user.")
      .waitFor();
    await typeInto(cat.getByRole("searchbox"), "");
    await open(cat, "Sunday walk");
    await click(cat, "Members");
    await click(cat, "Leave group");
    await press(cat, "Leave group");
    await shows(cat, ".qr-chat-title").not.toContain("Sunday walk");
    await shows(ann, ".qr-member b").toEqual(["Ann Lee", "bob"]);
  });

  test("fault 12: a sign-out ends the user's other tab, which can then sign in again", async () => {
    const second = await signIn("cat", cat.context());
    await open(second, "bob");
    await click(cat, "Sign out");
    await second.getByText("You were signed out.").waitFor();
    expect(await second.content()).not.toContain("Stop calling");
    await reloadPage(second);
    await typeInto(second.getByLabel("Your name"), "cat");
    await click(second, "Sign in");
    await shows(second, stored).toEqual(["Stop calling"]);
  });
}
