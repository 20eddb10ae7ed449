// Calls without a media server, and live rooms. calls-livekit.test.ts has audio and video.
import { fromBinary } from "@bufbuild/protobuf";
import { BinaryReader } from "@bufbuild/protobuf/wire";
import {
  CallState,
  ClientFrameSchema,
  text,
  type Client,
  type Conversation,
} from "@quorate/client";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test, vi } from "vitest";
import { CallManager } from "../../react/src/hooks/calls/call-manager.js";
import { PendingWrites } from "../../react/src/hooks/pending-writes.js";
import { hasChromium } from "../lib/browser.js";
import type { View } from "./app.js";
import { onScreen, photograph, shows, violations } from "./page.js";
import { Stage } from "./stage.js";

const button = (page: Page, name: string) =>
  page.getByRole("button", { name, exact: true });
const ring = (page: Page) => page.getByRole("dialog", { name: /^Incoming/ });
const screen = (page: Page) =>
  page.getByRole("region", { name: "Call", exact: true });
const status = (page: Page) =>
  expect.poll(() => screen(page).getByRole("status").allTextContents());
const tiles = (page: Page) => shows(page, ".qr-call-tile p");

/** Waits for the one call that rings for a user, and returns its id. */
async function ringing(client: Client): Promise<{ callId: string }> {
  const list = async () => (await client.call("listCalls", {})).calls;
  await expect.poll(list).toHaveLength(1);
  return { callId: (await list())[0]!.id };
}

const answers = (chat: Conversation, callId: string) =>
  expect.poll(async () =>
    (await chat.call("getCall", { callId })).invitees.map(({ state, data }) =>
      `${CallState[state]} ${data}`.trim(),
    ),
  );

/** Does what the kit does on another device. */
const signal = (chat: Conversation, body: string) =>
  chat.send({
    ...text(body),
    contentType: "application/x-quorate-call",
    transient: true,
  });

/** Collects the names of the requests that a page sends. */
function recordRequests(page: Page): (string | undefined)[] {
  const names: (string | undefined)[] = [];
  page.on("websocket", (socket) =>
    socket.on("framesent", ({ payload }) => {
      const reader = new BinaryReader(payload as Buffer);
      while (reader.pos < reader.len) {
        const { body } = fromBinary(ClientFrameSchema, reader.bytes());
        if (body.case === "request") names.push(body.value.op.case);
      }
    }),
  );
  return names;
}

async function check(page: Page, name: string): Promise<void> {
  expect(await violations(page)).toEqual([]);
  await photograph(page, `calls-${name}`);
}

describe.runIf(hasChromium)("calls and live rooms", () => {
  const stage = new Stage("development");

  async function pair(): Promise<[Conversation, Conversation]> {
    const [ann, bob] = await Promise.all([
      stage.user("Ann"),
      stage.user("Bob"),
    ]);
    const { id } = await ann.call("openPair", { user: bob.user });
    await ann.conversation(id).send("Hello");
    return [ann.conversation(id), bob.conversation(id)];
  }

  /** Opens a further tab, until the test ends. */
  async function newTab(): Promise<Page> {
    const browser = stage.page.context().browser()!;
    const page = await browser.newPage({ locale: "en-GB" });
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    page.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
    onTestFinished(async () => {
      await page.close();
      expect(errors).toEqual([]);
    });
    return page;
  }

  /** Loads the page in a tab. Doing so again is a reload. */
  async function load(
    page: Page,
    { client: { user }, id }: Conversation,
    view: Partial<View> = {},
  ): Promise<Page> {
    const options = await stage.options(user);
    await page.goto(stage.page.url());
    await page.evaluate((view) => window.show(view), {
      user,
      options,
      conversation: id,
      ...view,
    });
    await page.locator(".qr-layout").waitFor({ state: "attached" });
    return page;
  }

  test("a call rings on every tab, goes on in the one that accepts, and survives a reload", async () => {
    const [ann, bob] = await pair();
    const [anns, desk, phone] = await Promise.all([
      stage.show(ann, { calls: true }),
      load(await newTab(), bob, { conversation: "" }),
      load(await newTab(), bob),
    ]);
    await button(anns, "Voice call").click();
    await status(anns).toEqual(["Ringing…"]);
    await ring(phone).getByRole("heading", { name: "Ann" }).waitFor();
    await ring(desk).getByText("no sound or video").waitFor();
    await check(phone, "incoming");
    await load(desk, bob, { conversation: "" });
    await button(desk, "Accept").click();
    await ring(phone).waitFor({ state: "detached" });
    for (const page of [anns, desk]) await status(page).toEqual(["In call"]);
    expect(await screen(phone).count()).toBe(0);
    await screen(anns).getByText("no sound or video").waitFor();
    await check(anns, "screen");

    await button(anns, "Minimise the call").click();
    await anns.getByRole("textbox", { name: "Message" }).fill("Look at this");
    await anns.keyboard.press("Enter");
    await onScreen(phone).toContain("Look at this");
    await check(anns, "minimised");

    await load(desk, bob, { conversation: "" });
    await status(desk).toEqual(["In call"]);
    await button(desk, "Hang up").click();
    await status(anns).toEqual(["Call ended"]);
    await status(desk).toEqual([]);
    await shows(phone, ".qr-call-record").toEqual(["Voice call · Answered"]);
    // This app has no media, and has not opted in.
    expect(await button(phone, "Voice call").count()).toBe(0);
  });

  test("an outgoing call is cancelled, declined, or refused as busy, and a missed one is called back", async () => {
    const [ann, bob] = await pair();
    const page = await stage.show(ann, { calls: true });
    await button(page, "Profile").click();
    await page
      .getByRole("dialog")
      .getByRole("button", { name: "Video call" })
      .click();
    const first = await ringing(bob.client);
    await button(page, "Hang up").click();
    await answers(bob, first.callId).toEqual(["CANCELLED"]);
    for (const [data, shown] of [
      ["", "Declined"],
      ["busy", "In another call"],
    ]) {
      await button(page, "Voice call").click();
      await bob.call("rejectCall", { ...(await ringing(bob.client)), data });
      await status(page).toEqual([shown]);
    }
    await bob.call("startCall", { video: true, timeoutSeconds: 1 });
    await shows(page, ".qr-call-record p").toEqual([
      "Video call · Cancelled",
      "Voice call · Declined",
      "Voice call · Declined",
      "Video call · Missed",
    ]);
    await ring(page).waitFor({ state: "detached" });
    await check(page, "records");
    await button(page, "Call back").click();
    const back = await bob.call("getCall", await ringing(bob.client));
    expect(back).toMatchObject({ video: true, caller: ann.client.user });
    await status(page).toEqual(["Ringing…"]);
    // Another user's page replaces this one, which hangs up.
    await stage.show(bob, { calls: false });
    await answers(bob, back.id).toEqual(["CANCELLED"]);
    await ann.call("startCall", {});
    await ann.send("Are you there?");
    await onScreen(page).toContain("Are you there?");
    expect(await ring(page).count()).toBe(0);
  });

  test.each(["startCall", "getCall"])(
    "a session that closes before the answer to %s stops the ring",
    async (request) => {
      const [ann, bob] = await pair();
      const { client } = ann;
      const writes = new PendingWrites();
      const report = vi.fn();
      const calls = new CallManager({
        client,
        user: client.user,
        writes,
        report,
      });
      let release: (() => void) | undefined;
      const call = ann.call.bind(ann);
      vi.spyOn(client, "conversation").mockReturnValue(ann);
      vi.spyOn(ann, "call").mockImplementation(async (...args) => {
        const answer = await call(...args);
        if (args[0] === request)
          await new Promise<void>((go) => (release = go));
        return answer;
      });
      calls.actions.start(ann.id);
      await expect.poll(() => release).toBeDefined();
      const { callId } = await ringing(bob.client);
      calls.close();
      vi.useFakeTimers(); // so that a slow machine does not use up the grace period
      const closed = writes.thenClose(client);
      vi.useRealTimers();
      setImmediate(release!);
      await closed;
      const { invitees } = await bob.call("getCall", { callId });
      expect(invitees).toMatchObject([{ state: CallState.CANCELLED }]);
      expect(report).not.toHaveBeenCalled();
    },
  );

  test("a hidden tab plays a tone, flashes its title and notifies, and typing does not answer", async () => {
    const [ann, bob] = await pair();
    const page = await load(await newTab(), ann);
    const alerts = await page.evaluateHandle(() => {
      const alerts = { contexts: [] as AudioContext[], shown: new Set() };
      Object.defineProperty(document, "hidden", { value: true });
      Object.assign(window, {
        AudioContext: class extends AudioContext {
          constructor() {
            super();
            alerts.contexts.push(this);
          }
        },
        Notification: class {
          static permission = "granted";
          close: () => void;
          constructor(title: string) {
            alerts.shown.add(title);
            this.close = () => alerts.shown.delete(title);
          }
        },
      });
      return alerts;
    });
    const state = expect.poll(() =>
      alerts.evaluate(({ contexts, shown }) => [
        contexts.filter(({ state }) => state === "running").length,
        document.title,
        ...shown,
      ]),
    );
    await page.getByRole("textbox", { name: "Message" }).click();
    const { id } = await bob.call("startCall", {});
    await state.toEqual([1, "📞 Bob is calling", "Bob is calling"]);
    await page.keyboard.type("still typing \n");
    await button(page, "Silence").click();
    await state.toEqual([0, "Kit"]);
    await check(page, "silenced");
    await button(page, "Decline").click();
    await answers(bob, id).toEqual(["REJECTED"]);
  });

  test("a second call is refused as busy, or replaces the first", async () => {
    const [ann, bob] = await pair();
    const cy = await stage.user("Cy");
    const cys = cy.conversation(
      (await cy.call("openPair", { user: ann.client.user })).id,
    );
    const page = await stage.show(ann, { calls: true });
    const heard: string[] = [];
    await bob.subscribe();
    bob.client.on("transient", ({ body }) =>
      heard.push(Buffer.from(body).toString()),
    );
    const first = await bob.call("startCall", {});
    await button(page, "Accept").click();
    await tiles(page).toEqual(["BobConnecting…"]);
    const second = await cys.call("startCall", {});
    await button(page, "Decline").click();
    await answers(cys, second.id).toEqual(["REJECTED busy"]);
    await cys.call("startCall", {});
    await button(page, "Hang up and accept").click();
    await tiles(page).toEqual(["CyConnecting…"]);
    await expect.poll(() => heard).toContain(`left ${first.id} no-media`);
  });

  test("two users who call each other end up in one call", async () => {
    const [ann, bob] = await pair();
    const page = await stage.show(ann, { calls: true });
    // The call with the lower id stays, and ids are random.
    for (;;) {
      await button(page, "Voice call").click();
      const anns = await ringing(bob.client);
      const { id } = await bob.call("startCall", {});
      if (id < anns.callId) {
        await answers(bob, id).toEqual(["ACCEPTED"]);
        return answers(bob, anns.callId).toEqual(["CANCELLED"]);
      }
      await ring(page).waitFor();
      await bob.call("cancelCall", { callId: id });
      await button(page, "Hang up").click();
      await answers(bob, anns.callId).toEqual(["CANCELLED"]);
    }
  });

  test("a group call rings the chosen members, and lasts while one of them stays", async () => {
    const [ann, bob] = await stage.group();
    const [cy, di, ed] = await Promise.all([
      stage.user("Cy"),
      stage.user("Di"),
      stage.user("Ed"),
    ]);
    await ann.add([cy.user, di.user, ed.user]);
    const cys = cy.conversation(ann.id);
    const page = await stage.show(ann, { calls: true });
    await button(page, "Start a call").click();
    await page.getByRole("checkbox", { name: "Ed" }).uncheck();
    await check(page, "picker");
    await button(page, "Video call").click();
    await tiles(page).toEqual(["BobRinging…", "CyRinging…", "DiRinging…"]);
    const { callId } = await ringing(cy);
    /** Joins the call, and returns a function that leaves it. */
    const join = async (chat: typeof bob) => {
      await chat.call("acceptCall", { callId });
      await signal(chat, `join ${callId}`);
      // After three ticks of silence, the kit shows a member as away.
      let tick: Promise<unknown> | undefined;
      const timer = setInterval(() => {
        tick = signal(chat, `here ${callId}`).catch(() => {});
      }, 2000);
      onTestFinished(() => clearInterval(timer));
      return async () => {
        // As on a real device, the ticks end: "left" may be dropped, and then only silence tells.
        clearInterval(timer);
        await tick;
        await signal(chat, `left ${callId}`);
      };
    };
    const [bobLeaves, cyLeaves] = [await join(bob), await join(cys)];
    await tiles(page).toEqual(["Bob", "Cy", "DiRinging…"]);
    await check(page, "group");
    await di.call("rejectCall", { conversation: ann.id, callId });
    await bobLeaves();
    await tiles(page).toEqual(["Cy"]);
    await status(page).toEqual(["In call"]);
    await cyLeaves();
    await status(page).toEqual(["Call ended"]);

    await stage.api("mute", {
      conversation: ann.id,
      users: [ann.client.user],
    });
    await button(page, "Start a call").waitFor({ state: "detached" });
    expect(await button(page, "Call again").count()).toBe(0);
  });

  test("an answer waits for the connection, and a silent peer or an unanswered ring ends the call", async () => {
    const [ann, bob] = await pair();
    const page = await newTab();
    await page.clock.install();
    await load(page, ann, { calls: true });
    const offline = (cut: boolean) =>
      page.evaluate((cut) => window.setOffline(cut), cut);

    const cancelled = await bob.call("startCall", {});
    await ring(page).waitFor();
    await offline(true);
    await button(page, "Accept").click();
    await status(page).toEqual(["Connecting…"]);
    await bob.call("cancelCall", { callId: cancelled.id });
    await offline(false);
    await status(page).toEqual(["Answered on another device, or cancelled"]);
    expect(await ring(page).count()).toBe(0);

    const { id } = await bob.call("startCall", {});
    await button(page, "Accept").click();
    await answers(bob, id).toEqual(["ACCEPTED"]);
    await signal(bob, `here ${id}`);
    await status(page).toEqual(["In call"]);
    await offline(true);
    await page.clock.runFor(15_000);
    await status(page).toEqual(["Reconnecting…"]);
    await page.clock.runFor(20_000);
    await status(page).toEqual(["Call ended: the connection was lost"]);
    expect(await button(page, "Voice call").isDisabled()).toBe(true);

    await offline(false);
    await page.clock.runFor(10_000);
    await button(page, "Voice call").click();
    await status(page).toEqual(["Ringing…"]);
    await page.clock.fastForward(62_000);
    await status(page).toEqual(["No answer"]);
  });

  test("a live room shows its viewers and likes, also in a flood, and is left on close", async () => {
    const [ann, bob] = await pair();
    const id = "tea-live";
    const host = await stage.show(ann);
    await button(host, "New chat").click();
    await host.getByLabel("Type").selectOption("Live room");
    await host.getByLabel("Group name").fill("Tea live");
    await host.getByLabel("Group ID").fill(id);
    await button(host, "Start").click();
    await button(host, "1 viewer").waitFor();
    await button(host, "Room details").click();
    await host.getByRole("heading", { name: "Room details" }).waitFor();
    await button(host, "Room settings").waitFor();
    await button(host, "Delete room").waitFor();
    await button(host, "Room details").click();
    const room = ann.client.conversation(id);

    const page = await newTab();
    const requests = recordRequests(page);
    await load(page, bob, { conversation: "" });
    await button(page, "New chat").click();
    await button(page, "Join a group").click();
    await page.getByLabel("Group ID").fill(id);
    await button(page, "Find").click();
    await button(page, "Open").click();
    await button(page, "2 viewers").click();
    await shows(page, "dialog .qr-row b").toEqual(["Bob", "Ann"]);
    await check(page, "viewers");
    await page.keyboard.press("Escape");

    const like = page.getByRole("button", { name: /^Like/ });
    await like.click({ clickCount: 5 });
    expect(await like.textContent()).toBe("5");
    await expect
      .poll(async () => (await room.call("getRoom", {})).counters.likes)
      .toBe(5n);

    await host.getByRole("textbox", { name: "Message" }).press("Escape");
    await room.subscribe();
    await page.getByRole("textbox", { name: "Message" }).fill("Hello");
    await Promise.all(
      Array.from({ length: 300 }, (_, n) =>
        n % 3
          ? room.send(`Cheer ${n}`)
          : room.call("changeCounters", { add: { likes: 10n } }),
      ),
    );
    await onScreen(page).toContain("Cheer 299");
    await expect.poll(() => like.textContent()).toBe("1005");
    expect(await page.locator(".qr-room-heart").count()).toBeLessThan(7);
    await check(page, "room");

    // A heart's animation lasts a second, unless it is paused.
    await page.addStyleTag({
      content: ".qr-room-heart { animation-play-state: paused !important }",
    });
    const moving = expect.poll(() =>
      like.evaluate((one) => one.getAnimations({ subtree: true }).length),
    );
    await like.click();
    await moving.toBeGreaterThan(0);
    await page.emulateMedia({ reducedMotion: "reduce" });
    await like.click();
    expect(
      await like.evaluate((one) => one.getAnimations({ subtree: true }).length),
    ).toBe(0);

    // The last tap is still waiting for its batch.
    await page.getByRole("textbox", { name: "Message" }).press("Escape");
    await expect
      .poll(async () => [
        (await room.call("listViewers", {})).count,
        (await room.call("getRoom", {})).counters.likes,
      ])
      .toEqual([1, 1007n]);
    expect(requests).toContain("changeCounters");
    for (const needless of ["moveCursor", "sendMessage"])
      expect(requests).not.toContain(needless);

    // A room is not in the chat list, so its host needs another way back.
    await button(host, "New chat").click();
    await button(host, "Join a group").click();
    const recent = host.getByRole("button", { name: "Tea live" });
    await recent.waitFor();
    await check(host, "recent-rooms");
    await recent.click();
    await button(host, "1 viewer").waitFor();
  });
});
