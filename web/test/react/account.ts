import { textOf, type Conversation } from "@quorate/client";
import { expect, onTestFinished, test } from "vitest";
import type { View } from "./app.js";
import { reloadPage, shows, stored } from "./page.js";
import type { Stage } from "./stage.js";

const history = async (talk: Conversation) =>
  (await talk.history({ atLeastOffset: 0n })).messages.map((message) => [
    message.from,
    textOf(message),
  ]);

/** Tests of tokens, stores and whom they belong to. */
export function accountTests(stage: Stage): void {
  const setOffline = (offline: boolean) =>
    stage.page.evaluate((offline) => window.setOffline(offline), offline);

  /** Like `Stage.show`, without waiting for the chat. */
  async function render(
    { client: { user }, id }: Conversation,
    view: Partial<View>,
  ) {
    const all = {
      user,
      options: await stage.options(user),
      conversation: id,
      ...view,
    };
    await stage.page.evaluate((view) => window.show(view), all);
  }

  async function sendOffline(text: string) {
    onTestFinished(() => setOffline(false));
    await setOffline(true);
    await stage.page.locator("textarea").fill(text);
    await stage.page.keyboard.press("Enter");
    await shows(stage.page, ".qr-unsent .qr-text").toEqual([text]);
  }

  test.for(["token", "store"])(
    "fault 1: another user's %s sends and shows nothing, and loses nothing",
    async (wrong) => {
      const [ann, bob] = await stage.group();
      const { user } = ann.client;
      await ann.client.call("createConversation", { name: "Diary" });
      await expect
        .poll(async () => (await ann.client.call("listChats", {})).chats)
        .toHaveLength(2);
      const page = await stage.show(ann);
      await sendOffline("Ann wrote this");
      await expect
        .poll(() => page.evaluate((user) => window.countUnsent(user), user))
        .toBe(1);
      await reloadPage(page);
      await setOffline(false);
      if (wrong === "store") await render(bob, { database: user });
      else await render(ann, { options: await stage.options(bob.client.user) });
      await page.locator(`p.qr-banner, ${stored}`).waitFor();
      expect(await history(bob)).toEqual([]);
      expect(await page.locator(".qr-banner").textContent()).toContain(
        `the ${wrong}`,
      );
      // With his own token, Bob may get his own chats before the store is checked.
      expect(await page.locator("main").textContent()).not.toMatch(
        /Diary|Ann wrote this/,
      );

      await stage.show(ann);
      await expect.poll(() => history(bob)).toEqual([[user, "Ann wrote this"]]);
    },
  );

  test("fault 7: a renewed token keeps the open chat and its unsent messages", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann, { database: "" });
    const input = await page.locator("textarea").elementHandle();
    await stage.show(ann, { database: "" });
    await sendOffline("Still here");
    expect(await input.evaluate((input) => input.isConnected)).toBe(true);
    await render(ann, { database: "" });
    await setOffline(false);
    await shows(page, stored).toEqual(["Still here"]);
    expect(await input.evaluate((input) => input.isConnected)).toBe(true);
  });

  test("faults 1 and 7: a token string of another user ends the chat, and the user's own brings it back", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann, { database: "" });
    const options = await stage.options(bob.client.user);
    await render(ann, { database: "", options });
    await page.getByText("the token is for").waitFor();

    await setOffline(true);
    await render(ann, { database: "" });
    await sendOffline("Only in memory");
    await render(ann, { database: "", options });
    await page.getByText("the token is for").waitFor();
    await setOffline(false);
    await render(ann, { database: "" });
    await expect
      .poll(() => history(bob))
      .toEqual([[ann.client.user, "Only in memory"]]);
  });

  test("fault 2: with a store, an unsent message survives a reload and is sent once", async () => {
    const [ann, bob] = await stage.group();
    const { user } = ann.client;
    const page = await stage.show(ann);
    await sendOffline("Written offline");
    await expect
      .poll(() => page.evaluate((user) => window.countUnsent(user), user))
      .toBe(1);
    await reloadPage(page);
    await render(ann, {});
    await shows(page, ".qr-unsent .qr-text").toEqual(["Written offline"]);
    await setOffline(false);
    await shows(page, ".qr-unsent").toEqual([]);
    expect(await history(bob)).toEqual([[user, "Written offline"]]);
  });

  test("fault 2: the page warns before a reload only if that would lose a message", async () => {
    const { page } = stage;
    const warns = () =>
      page.evaluate(
        () => !dispatchEvent(new Event("beforeunload", { cancelable: true })),
      );
    for (const database of ["", undefined]) {
      await stage.show((await stage.group())[0], { database });
      await sendOffline("Later");
      expect(await warns()).toBe(database === "");
      await setOffline(false);
      await shows(page, stored).toEqual(["Later"]);
      await expect.poll(warns).toBe(false);
    }
  });
}
