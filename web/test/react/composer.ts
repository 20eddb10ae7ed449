import type { Conversation, Media } from "@quorate/client";
import { expect, test } from "vitest";
import {
  photograph,
  pictures,
  reloadPage,
  sendPicture,
  shows,
  stored,
  violations,
} from "./page.js";
import type { Stage } from "./stage.js";

async function newestFile(of: Conversation): Promise<Media> {
  return (await of.history({ atLeastOffset: 0n })).messages[0]!.elements[0]!
    .what.value as Media;
}

/** Writing and sending. */
export function composerTests(stage: Stage): void {
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });

  test("an input method's Enter does not send, and a long text is not cut", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const input = page.locator("textarea");
    await input.fill("你好");
    await input.dispatchEvent("keydown", { key: "Enter", isComposing: true });
    await input.dispatchEvent("compositionend"); // Safari's order
    await input.dispatchEvent("keydown", { key: "Enter", keyCode: 229 });
    for (const key of ["Shift+Enter", "a", "Enter"]) await input.press(key);
    await shows(page, stored).toEqual(["你好\na"]);

    const longest = "茶".repeat(1706) + "ab";
    await input.fill(`${longest}c🍵`);
    await input.press("Enter");
    await shows(page, "[role=alert]").toEqual([
      "This message is 2 characters too long.",
    ]);
    await button("Send as a file").click();
    await shows(page, ".qr-card a").toEqual(["message.txt"]);
    expect(
      await (await bob.download((await newestFile(bob)).fileId)).text(),
    ).toBe(`${longest}c🍵`);
    await input.fill(longest);
    await input.press("Enter");
    await shows(page, stored).toContain(longest);
  });

  test("a draft and an offline picture survive a reload, and a wide picture fills its bubble", async () => {
    const [ann] = await stage.group();
    await ann.client.call("createConversation", { name: "Other" });
    const page = await stage.show(ann);
    const open = (hasText: string) =>
      page.locator(".qr-chat-row", { hasText }).press("Enter");
    const draft = () =>
      expect.poll(() => page.locator("textarea").inputValue());
    const saved = () =>
      expect.poll(
        async () =>
          (await ann.client.call("listChats", { conversations: [ann.id] }))
            .chats[0]?.draft,
      );
    await page.locator("textarea").fill("half a thought");
    await open("Other");
    await draft().toBe("");
    await open("Draft: half a thought");
    await draft().toBe("half a thought");
    await saved().toBe("half a thought");

    await page.evaluate(() => window.setOffline(true));
    await sendPicture(page, 1400, 400);
    await page.locator("textarea").fill("another");
    await page.locator(".qr-unsent img").waitFor();
    await expect
      .poll(() =>
        page.evaluate((user) => window.countUnsent(user), ann.client.user),
      )
      .toBe(1);
    await expect
      .poll(() =>
        page.evaluate((user) => window.readKitRecords(user), ann.client.user),
      )
      .toContain("another");
    await reloadPage(page);
    await stage.show(ann);
    await page.locator(".qr-unsent img").waitFor();
    await shows(page, ".qr-banner").toEqual([
      expect.stringMatching(/^No connection.*the network is down/),
    ]);
    await photograph(page, "offline");
    await page.evaluate(() => window.setOffline(false));
    await pictures(page).toEqual([1400]);
    const widths = await page
      .locator(".qr-bubble, .qr-bubble img")
      .evaluateAll((all) => all.map((one) => one.clientWidth));
    expect(widths).toEqual([420, 420]);
    await shows(page, stored).toEqual(["half a thought"]);
    await draft().toBe("another");
    await button("Send").click();
    await saved().toBe("");
    await ann.client.call("setChats", {
      conversations: [ann.id],
      draft: "from the phone",
    });
    await draft().toBe("from the phone");
  });

  test("reply, edit and recall, by keyboard", async () => {
    const [ann, bob] = await stage.group();
    await bob.send("Tea?");
    const page = await stage.show(ann);
    const press = async (keys: string) => {
      for (const key of keys.split(" ")) await page.keyboard.press(key);
    };
    await page.locator(stored).waitFor();
    await page.locator(".qr-scroller").focus();
    await press("ArrowUp Tab Tab Tab Enter");
    await shows(page, ".qr-composer-note b").toEqual(["Replying to Bob"]);
    await press("N o Enter");
    await shows(page, ".qr-quote > *").toEqual(["Bob", "Tea?"]);
    await press("x");

    await page.locator(".qr-own .qr-meta button").dispatchEvent("click"); // as a screen reader does
    const menu = () =>
      page
        .locator(".qr-own")
        .getByRole("button", { name: "More actions" })
        .press("Enter");
    await menu();
    expect(await violations(page)).toEqual([]);
    await photograph(page, "menu");
    const items = await page.locator(".qr-menu-item").allTextContents();
    await press(`${"ArrowDown ".repeat(items.indexOf("Edit"))}Enter`);
    await shows(page, ".qr-composer-note b").toEqual(["Editing"]);
    await press("w Enter");
    await shows(page, stored).toEqual(["Tea?", "Now"]);
    await shows(page, ".qr-own .qr-meta").toEqual([
      expect.stringContaining("Edited"),
    ]);
    await expect.poll(() => page.locator("textarea").inputValue()).toBe("x");
    await menu();
    await press("Escape Enter"); // closes only the menu, and gives the focus back
    await button("Recall").press("Enter");
    await shows(page, ".qr-own p").toEqual(["Message recalled"]);
  });

  test("a refused message stays, and can be sent again", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann);
    await page.locator("textarea").fill("one");
    await button("Send").click();
    await shows(page, stored).toEqual(["one"]);
    await page.evaluate(() => window.setOffline(true));
    await stage.api("set_policy", {
      conversation: ann.id,
      policy: { receipts: false },
    });
    await page.locator("textarea").fill("two");
    await button("Send").click();
    await page.evaluate(() => window.setOffline(false));
    await shows(page, ".qr-unsent [role=alert]").toEqual([
      "Not sent: You are not allowed to do this.",
    ]);
    await button("Retry").click();
    await shows(page, stored).toEqual(["one", "two"]);
    await shows(page, ".qr-unsent").toEqual([]);
  });

  test("a reply can be sent again after its original was recalled", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await bob.send("Tea?");
    const page = await stage.show(ann);
    await page.locator('[data-seq="1"] .qr-meta button').click();
    await button("Reply").click();
    await page.evaluate(() => window.setOffline(true));
    await bob.recall(id);
    await page.locator("textarea").fill("No");
    await button("Send").click();
    await page.evaluate(() => window.setOffline(false));
    await button("Retry").click();
    await shows(page, stored).toEqual(["No"]);
  });
}
