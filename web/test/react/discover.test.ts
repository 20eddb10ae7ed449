// The directory, invites, official accounts, muting and the archive.
import { Notify, Preset, type Conversation } from "@quorate/client";
import { describe, expect, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import { photograph, shows, violations } from "./page.js";
import { Stage } from "./stage.js";

describe.runIf(hasChromium)("discovery and quiet chats", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const dialog = () => stage.page.getByRole("dialog").last();
  const press = (name: string) =>
    dialog().getByRole("button", { name, exact: true }).click();
  const texts = (selector: string) => shows(stage.page, selector);
  const mark = (name: string) =>
    stage.page.locator(".qr-chat-row").getByRole("img", { name });
  const chatOf = async ({ client, id }: Conversation) =>
    (await client.call("listChats", { conversations: [id] })).chats[0]!;

  async function check(name: string): Promise<void> {
    expect(await violations(stage.page)).toEqual([]);
    await photograph(stage.page, name);
  }

  async function fromHeader(name: string): Promise<void> {
    await button("Chat options").click();
    await press(name);
  }

  test("a group is listed, and joined from the directory; the search box also finds one by its id", async () => {
    const [ann] = await stage.group();
    const [stranger] = await stage.group();
    const create = (name: string, id: string, listed: boolean) =>
      ann.client.call("createConversation", {
        name,
        id,
        preset: Preset.COMMUNITY,
        policy: { listed },
      });
    await create("<b>Rowing</b> club", "rowing", true);
    await create("Quiet corner", "unlisted-7", false);
    await create("Chess club", "chess", false);
    const page = await stage.show(ann.client.conversation("chess"));
    await button("Members").click();
    await button("Group settings").click();
    await page.getByLabel("Anyone can find it").check();
    await press("Save");
    await texts("dialog").toEqual([]);

    await stage.show(stranger);
    await button("Discover").click();
    await texts("dialog b").toHaveLength(2);
    await check("directory");
    await dialog().getByRole("searchbox").fill("chess");
    await texts("dialog b").toEqual(["Chess club"]);
    await dialog().locator(".qr-row").click();
    await press("Join");
    await texts(".qr-title").toEqual(["Chess club"]);
    await page.getByRole("searchbox").fill("club");
    await texts(".qr-section-title, .qr-found b").toEqual([
      "Chats",
      "Chess club",
      "Discover",
      "<b>Rowing</b> club",
    ]);
    await page.getByRole("searchbox").fill("unlisted-7");
    await page.getByText("Quiet corner").click();
    await press("Join");
    await texts(".qr-title").toEqual(["Quiet corner"]);
  });

  test("an invite link admits a stranger until it is revoked", async () => {
    const [[ann], [guest], [late]] = await Promise.all([
      stage.group(),
      stage.group(),
      stage.group(),
    ]);
    await ann.call("updateConversation", { name: "Book club" });
    const openLinks = async () => {
      await stage.show(ann);
      await button("Members").click();
      await button("Invite").click();
    };
    const { page } = stage;
    await openLinks();
    await page.getByLabel("Number of uses").selectOption("10");
    await press("Create link");
    const code = await page.getByLabel("Invite link").inputValue();
    await check("invite-links");

    await stage.show(guest);
    await page
      .getByRole("searchbox")
      .fill(`https://app.example/join/${code}?from=mail`);
    await button("Invite link").click();
    await texts("dialog p").toEqual(["Ann invites you to join"]);
    await check("invite-preview");
    await press("Join");
    await texts(".qr-title").toEqual(["Book club"]);

    await openLinks();
    await page.getByText("1 of 10 joined").waitFor();
    await press("Revoke link");
    await press("Revoke link");
    await texts(".qr-invite-link").toEqual([]);
    await stage.show(late);
    await button("New chat").click();
    await press("Join a group");
    await page.getByLabel("Group ID").fill(code);
    await press("Find");
    await texts("[role=alert]").toEqual([
      expect.stringContaining("has expired"),
    ]);
  });

  test("invitations are sent, withdrawn, declined and accepted", async () => {
    const [[ann], [declined], [accepted]] = await Promise.all([
      stage.group(),
      stage.group(),
      stage.group(),
    ]);
    const cat = await stage.user("Cat");
    const page = await stage.show(ann);
    await button("Members").click();
    await button("Invite").click();
    await press("Invitations");
    await press("New invitation");
    await page.getByRole("combobox", { name: "People" }).fill(cat.user);
    await page.getByLabel("Note").fill("At five");
    await press("Send");
    await texts("dialog .qr-person b").toEqual(["Cat"]);
    expect((await cat.call("listInvitations", {})).invitations).toMatchObject([
      { text: "At five" },
    ]);
    await check("invitations-sent");
    await press("Withdraw");
    await texts("dialog .qr-person").toEqual([]);
    await press("Close");
    await button("Close").click();
    await page.locator("textarea").press("Escape");

    const invite = async (host: Conversation) => {
      await host.call("updateConversation", { name: "Choir" });
      await host.call("inviteUsers", {
        users: [ann.client.user],
        text: "We need an alto",
      });
    };
    await invite(declined);
    await page.getByRole("tab", { name: "Contacts 1 unread" }).click();
    await texts(".qr-request :is(b, p)").toEqual(["Choir", "We need an alto"]);
    await check("invitation");
    await button("Decline").click();
    await texts(".qr-request, .qr-tab-badge").toEqual([]);
    await invite(accepted);
    await button("Accept").click();
    await texts(".qr-title").toEqual(["Choir"]);
  });

  test("a chat notifies only of mentions, and is muted for a time", async () => {
    const [ann] = await stage.group();
    const page = await stage.show(ann);
    const choose = async (name: string) => {
      await page.getByRole("radio", { name }).check();
      await press("Save");
    };
    await page.locator(".qr-chat-row").click({ button: "right" });
    await press("Notifications");
    await choose("Only mentions");
    await mark("Only mentions").waitFor();
    await fromHeader("Notifications");
    await choose("Mute for 8 hours");
    await mark("Muted").waitFor();
    await texts("dialog").toEqual([]); // the mark shows before the response
    await expect
      .poll(() => chatOf(ann))
      .toMatchObject({ notify: Notify.QUIET });
    const { quietUntilMillis } = await chatOf(ann);
    expect(
      Math.round((Number(quietUntilMillis) - Date.now()) / 3_600_000),
    ).toBe(8);
    await fromHeader("Notifications");
    await page
      .getByRole("radio", { name: "Muted until", checked: true })
      .waitFor();
    await check("notifications");
    await press("Cancel");
    await ann.client.call("setNotify", {
      conversations: [ann.id],
      notify: Notify.QUIET,
      untilMillis: BigInt(Date.now() + 1500),
    });
    await mark("Only mentions").waitFor();
  });

  test("the archive keeps a chat out of the list, also beyond the loaded page", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    await fromHeader("Archive");
    await texts(".qr-chat-row").toEqual([]);
    await page.locator("textarea").press("Escape");
    await bob.send("Still there?");
    await texts(".qr-archive .qr-badge").toEqual(["1"]);
    await page.locator(".qr-archive").click();
    await texts(".qr-chat-title").toEqual(["Tea"]);
    await check("archive");

    await bob.client.call("archiveChats", { conversations: [bob.id] });
    const create = () =>
      bob.client.call("createConversation", { name: "Newer" });
    await Promise.all(Array.from({ length: 55 }, create));
    await stage.show(bob.client.conversation((await create()).id));
    await page.locator(".qr-archive").click();
    await texts(".qr-chat-title").toEqual(["Tea"]);
    await page.locator(".qr-chat-row").click({ button: "right" });
    await press("Unarchive");
    await texts(".qr-archive").toEqual([]);
    await texts(".qr-chat-title").toContain("Newer");
    await expect.poll(() => chatOf(bob)).toMatchObject({ archived: false });
  });

  // This comes last, because the app's later users would have the announcements too.
  test("a user subscribes to an official account, writes to it, and reads its announcement", async () => {
    const [ann] = await stage.group();
    await stage.api("create_conversation", {
      id: "shop",
      name: "Tea shop",
      kind: "KIND_SYSTEM",
      policy: { listed: true },
    });
    const page = await stage.show(ann);
    const open = (title: string) =>
      page.locator(`.qr-chat-title:text-is("${title}")`).click();
    const posts = () => texts(".qr-post-header b, .qr-system .qr-text");
    await button("Discover").click();
    await press("Tea shop Official account");
    await press("Subscribe");
    await texts(".qr-subtitle").toEqual(["Official account"]);
    await stage.api("send_message", {
      conversation: "shop",
      text: "New teas are in.",
    });
    await posts().toEqual(["Tea shop", "New teas are in."]);
    await check("official-account");

    await button("Message privately").click();
    await texts(".qr-title").toEqual(["Tea shop (private)"]);
    await page.locator("textarea").fill("Do you deliver?");
    await page.keyboard.press("Enter");
    await texts(".qr-preview").toContain("You: Do you deliver?");
    await stage.api("announce", {
      account: "shop",
      users: [ann.client.user],
      message: { text: "We do." },
    });
    await posts().toEqual(["Tea shop", "We do."]);
    expect(
      await page.getByRole("button", { name: /call|Members/i }).count(),
    ).toBe(0);
    await photograph(page, "account-chat");

    await open("Tea shop");
    await button("Unsubscribe").click();
    await press("Unsubscribe");
    await texts(".qr-chat-title").not.toContain("Tea shop");
    await stage.api("announce", {
      account: "shop",
      everyone: true,
      message: { text: "We now open on Sundays." },
    });
    await stage.show(ann, { locale: "zh-CN" });
    await open("公告");
    await posts().toEqual(["Tea shop", "We now open on Sundays."]);
    await check("announcements");
  });
});
