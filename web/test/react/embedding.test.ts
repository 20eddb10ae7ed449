// What the kit leaves to the app around it, and what it keeps when something goes wrong.
import { describe, expect, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import { shows } from "./page.js";
import { Stage } from "./stage.js";

describe.runIf(hasChromium)("the kit in an app", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const field = (name: string) =>
    stage.page.getByRole("textbox", { name, exact: true });

  test("a widget adds no history entries, and leaves calls to the app", async () => {
    const [ann, bob] = await stage.group();
    const setup = { owner: "kit", widget: ann.id } as const;
    const page = await stage.show(ann, { setup });
    const entries = await page.evaluate("history.length");
    await bob.call("startCall", {});
    await button("Search this chat").click();
    await bob.send("Are you there?");
    await page
      .getByRole("group", { name: "Bob" })
      .getByText("Are you there?", { exact: true })
      .waitFor();
    expect(await page.evaluate("history.length")).toBe(entries);
    expect(await page.getByRole("dialog").count()).toBe(0);
  });

  test("an app chooses the tabs, and keeps its footer after a sign-out", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann, {
      setup: { owner: "kit", tabs: ["threads"], footer: "Sign in again" },
    });
    await shows(page, "[role=tab]").toEqual(["Chats", "Threads"]);
    await stage.api("kick_user", { user: ann.client.user });
    await shows(page, ".qr-chat-row").toEqual([]);
    expect(await page.locator("main").textContent()).toMatch(
      /^Signed out: .*Sign in again$/,
    );
  });

  test("typed text survives a switch of tabs, and a click beside its dialog", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann);
    const tab = (name: string) => page.getByRole("tab", { name }).click();
    await tab("Settings");
    await field("Status").fill("At the lake");
    await tab("Chats");
    await button("New chat").click();
    await field("Group name").fill("Cake");
    await page.mouse.click(2, 2);
    expect(await field("Group name").inputValue()).toBe("Cake");
    await field("Group name").fill("");
    await page.mouse.click(2, 2);
    await tab("Settings");
    expect(await field("Status").inputValue()).toBe("At the lake");
  });

  test("a call can be answered without audio output, and left if its screen fails", async () => {
    const [ann, bob] = await stage.group();
    await stage.page.evaluate(
      `void (window.AudioContext = function () { throw new Error("no device"); })`,
    );
    const page = await stage.show(ann, {
      setup: { owner: "kit", broken: ["CallScreen"] },
    });
    await bob.call("startCall", {});
    await button("Accept").click();
    await button("Hang up").click();
    await shows(page, ".qr-failure").toEqual([]);
  });
});
