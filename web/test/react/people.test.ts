// Profiles, friends, devices and groups in the React kit.
import {
  Befriend,
  Join,
  Permission,
  Preset,
  Role,
  Who,
  connect,
  type Client,
} from "@quorate/client";
import { describe, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { hasChromium } from "../lib/browser.js";
import { photograph, reloadPage, shows, stored, violations } from "./page.js";
import { Stage } from "./stage.js";

describe.runIf(hasChromium)("people and groups", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const dialog = () => stage.page.getByRole("dialog").last();
  const press = (name: string) =>
    dialog().getByRole("button", { name, exact: true }).click();
  const field = (name: string) =>
    dialog().getByRole("textbox", { name, exact: true });
  const select = (name: string, label: string) =>
    stage.page
      .getByRole("combobox", { name, exact: true })
      .selectOption({ label });
  const tab = (name: string) => stage.page.getByRole("tab", { name }).click();
  const closed = () =>
    expect.poll(() => stage.page.getByRole("dialog").count()).toBe(0);
  const contactOf = (client: Client, user: string) =>
    expect.poll(
      async () =>
        (await client.call("getPeople", { users: [user] })).people[0]!.contact,
    );

  async function inspect(name: string): Promise<void> {
    expect(await violations(stage.page)).toEqual([]);
    await photograph(stage.page, `people-${name}`);
  }

  async function pick(text: string, name: string): Promise<void> {
    await dialog().getByRole("combobox", { name: "People" }).fill(text);
    await dialog()
      .getByRole("option", { name })
      .filter({ hasNotText: "Use as an ID" })
      .click();
  }

  test("friends: a request with a note, a badge, a remark, a report and a block", async () => {
    const [ann, { client: bob }] = await stage.group();
    const [cat, dan] = [await stage.user("Cat"), await stage.user("Dan")];
    const me = ann.client.user;
    const page = await stage.show(ann);
    await cat.call("addFriend", { user: me, text: "We met at the lake" });
    await dan.call("addFriend", { user: me });
    await shows(page, "[role=tab] .qr-tab-badge").toEqual(["2"]);
    await tab("Contacts");
    await button("Add friend").click();
    await pick("bo", "Bob");
    await press("Add friend");
    await field("Note").fill("x".repeat(300));
    await press("Send request");
    await dialog().getByRole("alert").waitFor();
    expect(await field("Note").inputValue()).toHaveLength(300);
    await field("Note").fill("Hello");
    await press("Send request");
    await contactOf(bob, me).toMatchObject({ received: { text: "Hello" } });
    await shows(page, ".qr-profile-note").toEqual(["Request sent"]);
    await bob.call("decideFriend", { user: me, accept: true });
    await press("Set remark");
    await field("A name that only you see").fill("Bobby");
    await press("Save");
    await shows(page, "dialog .qr-identity b").toEqual(["Bobby (Bob)"]);
    await inspect("profile");
    await press("Send message");
    await shows(page, ".qr-title").toEqual(["Bobby"]);
    await page.locator("textarea").press("Escape");
    await shows(page, ".qr-request > p").toEqual(["We met at the lake"]);
    await inspect("contacts");

    await button("Accept").first().click();
    await shows(page, ".qr-friend b").toEqual(["Bobby", "Cat"]);
    await button("Decline").click();
    await shows(page, "[role=tab] .qr-tab-badge").toEqual([]);
    await contactOf(dan, me).toBeUndefined();

    await page.locator(".qr-friend", { hasText: "Cat" }).click();
    await press("Report");
    await select("Reason", "Harassment");
    await field("Details").fill("Rude");
    await inspect("report");
    await press("Send report");
    await press("OK");
    await press("Block");
    await dialog().getByText("This ends your friendship").waitFor();
    await press("Block");
    await shows(page, ".qr-profile-note").toEqual([
      "You have blocked this user.",
    ]);
    // The block can show before its response closes the confirmation, which has a Close button too.
    await shows(page, "dialog").toHaveLength(1);
    await press("Close");
    await shows(page, ".qr-friend b").toEqual(["Bobby"]);
    await button("Blocked").click();
    await button("Unblock").click();
    await page.getByText("You have blocked nobody").waitFor();
  });

  test("fault 12: the user edits their profile and signs out a device, and a sign-out elsewhere hides the chats", async () => {
    const [ann, bob] = await stage.group();
    const { user } = ann.client;
    const on = async (device: string) => ({
      ...(await stage.options(user)),
      device,
      platform: "web",
    });
    const phone = await connect({
      ...(await on("phone")),
      platform: "ios",
      WebSocket,
    });
    onTestFinished(() => phone.close());
    await bob.send("A secret");
    const options = await on("laptop");
    const page = await stage.show(ann, { options });
    await tab("Settings");
    await page.getByRole("textbox", { name: "Name" }).fill("Ann Lee");
    await page.getByRole("textbox", { name: "Status" }).fill("Hiking");
    await select("Who can add me as a friend", "Nobody");
    await button("Save").click();
    await page.getByText("Saved", { exact: true }).waitFor();
    expect(
      (await bob.client.call("getPeople", { users: [user] })).people,
    ).toMatchObject([
      {
        profile: { name: "Ann Lee", befriend: Befriend.NOBODY },
        presence: { status: "Hiking" },
      },
    ]);
    await shows(page, ".qr-device b").toEqual(["laptop", "phone"]);
    await page.locator("textarea").press("Escape");
    await inspect("settings");
    await button("Sign out phone").click();
    await press("Sign out");
    await shows(page, ".qr-device b").toEqual(["laptop"]);
    await expect.poll(() => phone.error).toBeDefined();

    await stage.page.evaluate((view) => window.show(view), {
      user,
      options,
      conversation: ann.id,
      locale: "zh-CN",
    });
    await page.getByText("A secret").first().waitFor({ state: "attached" });
    await ann.client.signOut({ device: "laptop" });
    await shows(page, "main").toEqual([
      expect.stringMatching(/^[^a-z]*你已结束本次登录。$/i),
    ]);
  });

  test("a group is made with the picker, and its settings survive a refusal", async () => {
    const [ann, { client: bob }] = await stage.group();
    const page = await stage.show(ann);
    await button("New chat").click();
    await press("Start");
    await shows(page, "dialog [role=alert]").toEqual([
      "Choose at least one person.",
    ]);
    await pick("BO", "Bob");
    await page.keyboard.type("eve, mallory,");
    await page.keyboard.press("Backspace");
    await shows(page, ".qr-chosen-user").toEqual(["Bob", "eve"]);
    await select("Type", "Public group");
    await field("Group name").fill("Hikers");
    await field("Group ID").fill(ann.id);
    await inspect("new-chat");
    await press("Start");
    await shows(page, "dialog [role=alert]").toEqual(["This exists already."]);
    await field("Group ID").fill("hikers");
    await press("Start");
    await shows(page, ".qr-subtitle").toEqual(["3 members"]);

    await button("Members").click();
    await button("Group settings").click();
    await field("Group name").fill("h".repeat(2000));
    await field("Announcement").fill("Sunday at nine.\nBring boots.");
    await select("Who can join", "Anyone");
    await select("Send messages", "Managers");
    await select("Slow mode", "30 seconds");
    await page.getByText("Custom roles").click();
    await field("New role").fill("Guide");
    await page.keyboard.press("Enter");
    await page.getByRole("checkbox", { name: "Pin messages" }).check();
    await press("Save");
    await dialog().getByRole("alert").waitFor();
    await field("Group name").fill("Sunday hikers");
    await inspect("group-settings");
    await press("Save");
    await closed();
    await shows(page, ".qr-announcement").toEqual([
      "Sunday at nine.\nBring boots.",
    ]);
    expect(await bob.conversation("hikers").info()).toMatchObject({
      name: "Sunday hikers",
      policy: {
        preset: Preset.PUBLIC,
        join: Join.ANYONE,
        speak: Who.MANAGER,
        slowSeconds: 30,
        roles: { Guide: { permissions: [Permission.SPEAK, Permission.PIN] } },
      },
    });
    await inspect("members");
    await button("Dissolve group").click();
    await press("Dissolve group");
    await shows(page, ".qr-title").toEqual([]);
    await expect(bob.conversation("hikers").info()).rejects.toMatchObject({
      code: "gone",
    });
  });

  test("the owner appoints, mutes and bans, hands the group over, and is then offered less", async () => {
    const [ann, bob] = await stage.group({
      policy: {
        managers: true,
        ownerLeaves: false,
        mute: Who.MANAGER,
        roles: { Guide: { permissions: [Permission.PIN] } },
      },
    });
    await ann.add([(await stage.user("Cat")).user]);
    const page = await stage.show(ann);
    const manage = async (name: string, action: string) => {
      await button(`Manage ${name}`).click();
      await press(action);
    };
    const standing = (name: string) =>
      shows(page, `.qr-member:has(b:text-is("${name}")) small`);
    await button("Members").click();
    await shows(page, ".qr-group-exits").toEqual([
      "Make another member the owner before you leave.",
    ]);
    await manage("Bob", "Make manager");
    await standing("Bob").toEqual(["Manager"]);
    await manage("Cat", "Assign role");
    await select("Role", "Guide");
    await press("Save");
    await manage("Cat", "Mute");
    await press("Mute");
    await standing("Cat").toEqual(["Guide · Muted"]);
    await manage("Cat", "Unmute");
    await standing("Cat").toEqual(["Guide"]);
    await manage("Cat", "Ban");
    await select("Duration", "1 day");
    await field("Reason").fill("Spam");
    await inspect("ban");
    await press("Ban");
    await shows(page, ".qr-member b").toEqual(["Ann", "Bob"]);
    await button("Banned users").click();
    await shows(page, "dialog .qr-person small").toEqual([
      expect.stringMatching(/^Until .* · Spam$/),
    ]);
    await inspect("bans");
    await press("Lift ban");
    await page.getByText("Nobody is banned").waitFor();
    await press("Close");
    await manage("Bob", "Transfer ownership");
    await press("Transfer ownership");
    await standing("Bob").toEqual(["Owner"]);
    await bob.call("setRole", { user: ann.client.user, role: Role.MEMBER });
    await shows(page, ".qr-members button:not(.qr-row)").toEqual([
      "Add people",
      "Invite",
      "Group settings",
      "My nickname",
      "Report group",
      "Leave group",
    ]);
    await button("Report group").click();
    await press("Send report");
    await dialog().getByText("The moderators have your report").waitFor();
    await press("OK");
    await button("My nickname").click();
    await field("Your name in this group").fill("Annie");
    await press("Save");
    await shows(page, ".qr-member b").toEqual(["Annie", "Bob"]);
  });

  test("a friend without a chat is offered for forwarding, and is unblocked from the chat", async () => {
    const [ann, bob] = await stage.group();
    const cat = await stage.user("Cat");
    await cat.call("addFriend", { user: ann.client.user });
    await contactOf(ann.client, cat.user).toHaveProperty("received");
    await ann.client.call("decideFriend", { user: cat.user, accept: true });
    await bob.send("Tea?");
    const page = await stage.show(ann);
    await page.locator(stored).hover();
    await button("More actions").click();
    await press("Forward");
    await dialog().getByRole("checkbox", { name: /Cat/ }).click();
    await press("Forward");
    await page.locator(".qr-chat-entry", { hasText: "Cat" }).click();
    await ann.client.call("blockUsers", { users: [cat.user] });
    await button("Unblock").waitFor();
    await inspect("blocked");
    await button("Unblock").click();
    await page.getByRole("textbox", { name: "Message" }).waitFor();
  });

  test("a chat that cannot be read gives the reason in the user's language", async () => {
    const [ann] = await stage.group();
    const cat = await stage.user("Cat");
    const page = await stage.show(cat.conversation(ann.id), {
      locale: "zh-CN",
      pageSize: 20,
    });
    await shows(page, ".qr-scroller .qr-hint").toEqual([
      "你不是该会话的成员。",
    ]);
  });

  test("the attach menu stays off the sidebar, and a group that was left reopens without an error", async () => {
    const [, bob] = await stage.group();
    await bob.send("Bye");
    const page = await stage.show(bob);
    await page.locator(".qr-composer-bar > button").first().click();
    const menu = (await page.locator(".qr-popup").boundingBox())!;
    expect(menu.x).toBeGreaterThan(
      (await page.locator(".qr-composer").boundingBox())!.x,
    );
    await page.keyboard.press("Escape");
    await button("Members").click();
    await button("Leave group").click();
    await press("Leave group");
    await page.locator(".qr-conversation").waitFor({ state: "detached" });
    const { user } = bob.client;
    const options = await stage.options(user);
    await reloadPage(page);
    await page.evaluate((view) => window.show(view), {
      user,
      options,
      conversation: bob.id,
    });
    await shows(page, ".qr-composer-denied [role=status]").toEqual([
      "You are not a member of this chat.",
    ]);
    expect(await page.getByRole("alert").allTextContents()).toEqual([]);
  });

  test("a read mark that outlives the membership and a reload shows no error", async () => {
    const [ann, bob] = await stage.group();
    const { user } = bob.client;
    const page = await stage.show(bob);
    const stored = () =>
      page.evaluate((user) => window.countActions(user), user);
    const hidden = await page.addStyleTag({ content: "main { opacity: 0 }" });
    await ann.send("Bye");
    await shows(page, ".qr-badge").toEqual(["1"]);
    await page.evaluate(() => window.setOffline(true));
    await hidden.evaluate((one: Element) => one.remove());
    await expect.poll(stored).toBeGreaterThan(0);
    await ann.call("removeMembers", { users: [user] });
    const view = {
      user,
      options: await stage.options(user),
      conversation: bob.id,
    };
    await reloadPage(page);
    await page.evaluate(() => window.setOffline(false));
    await page.evaluate((view) => window.show(view), view);
    await expect.poll(stored).toBe(0);
    await page.locator(".qr-composer-denied").waitFor();
    expect(await page.getByRole("alert").allTextContents()).toEqual([]);
  });

  test("a public group is found by its id, and requests to join are decided", async () => {
    const [ann, { client: bob }] = await stage.group({
      policy: { join: Join.APPROVAL },
    });
    const { user } = ann.client;
    const [cat, chess] = [await stage.user("Cat"), bob.conversation("chess")];
    await bob.call("createConversation", {
      id: "chess",
      name: "Chess club",
      preset: Preset.PUBLIC,
    });
    const page = await stage.show(ann);
    await cat.call("requestJoin", { conversation: ann.id, text: "I like tea" });
    await shows(page, ".qr-tab-badge").toEqual(["1", "1"]);
    await button("Members").click();
    await page.getByRole("button", { name: "Join requests" }).click();
    await shows(page, ".qr-request > p").toEqual(["I like tea"]);
    await inspect("join-requests");
    await press("Accept");
    await page.getByText("No requests").waitFor();
    await press("Close");
    await shows(page, ".qr-tab-badge").toEqual([]);
    await shows(page, ".qr-member b").toEqual(["Ann", "Bob", "Cat"]);

    await button("New chat").click();
    await press("Join a group");
    await field("Group ID").fill("chest");
    await press("Find");
    await shows(page, "dialog [role=alert]").toEqual([
      "No public group has this ID.",
    ]);
    await field("Group ID").fill("chess");
    await press("Find");
    await field("Note").fill("Rated 1200");
    await inspect("join");
    await press("Ask to join");
    await press("OK");
    expect((await chess.call("listJoinRequests", {})).requests).toMatchObject([
      { user, text: "Rated 1200" },
    ]);
    await chess.call("decideJoin", { user, reason: "We are full." });
    await shows(page, ".qr-toast").toEqual([
      "Your request to join Chess club was declined. We are full.",
    ]);

    // A link leads a stranger to the group.
    await chess.call("setPolicy", {
      policy: { join: Join.ANYONE, past: true },
    });
    await chess.send("Welcome");
    await reloadPage(page);
    await page.evaluate((view) => window.show(view), {
      user,
      options: await stage.options(user),
      conversation: "chess",
    });
    await button("Join").click();
    await press("Join");
    await shows(page, stored).toEqual(["Welcome"]);
    await expect.poll(() => button("Join").count()).toBe(0);
  });
});
