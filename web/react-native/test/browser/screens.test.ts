// The screens on react-native-web, where they have a layout. SCREENSHOTS=DIR keeps a picture of each.
import type { ChatProviderProps } from "@quorate/react-native";
import { en, zh } from "@quorate/react/headless";
import { readFileSync } from "node:fs";
import path from "node:path";
import type { Page } from "playwright-core";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasChromium } from "../../../test/lib/browser.js";
import { Cluster } from "../../../test/lib/cluster.js";
import { web } from "../../../test/lib/paths.js";
import { phoneEn, phoneZh } from "../../src/strings.js";
import { World, fill, textsIn, unlimited } from "../lib/world.js";
import { hold, labelled, send, servePhone, swipe, text } from "./page.js";

const photo = readFileSync(path.join(web, "../cmd/quorate/dev_sample.jpg"));
const axe = readFileSync(
  path.join(web, "node_modules/axe-core/axe.min.js"),
  "utf8",
);

describe.runIf(hasChromium)("in Chromium", () => {
  const cluster = Cluster.forTests({ args: unlimited });
  const open = servePhone();

  async function setUp() {
    const world = new World(cluster);
    onTestFinished(() => world.close());
    const [ann, bob] = await Promise.all([
      world.user("Ann"),
      world.user("Bob"),
    ]);
    const { id } = await ann.createGroup({
      name: "Tea club",
      members: [bob.user],
    });
    const chat = async () =>
      (await ann.call("listChats", { conversations: [id] })).chats[0]!;
    const settings = { user: ann.user, options: await world.options("Ann") };
    return { world, ann, bob, tea: bob.conversation(id), chat, settings };
  }

  const topOf = async (page: Page, wanted: string) =>
    (await text(page, wanted).boundingBox())!.y;
  const isShown = async (page: Page, wanted: string) => {
    const top =
      (await text(page, wanted).count()) && (await topOf(page, wanted));
    return top > 56 && top < 720;
  };

  /** Scrolls in small steps past a message, and fails if any row moves by more than the step. */
  async function scrollTo(page: Page, wanted: string, step: number) {
    const jumps = await page.getByTestId("messages").evaluate(
      async (list, { wanted, step }) => {
        const frame = () => new Promise(requestAnimationFrame);
        const tops = () =>
          new Map(
            [...list.querySelectorAll('[data-testid="message"]')].map((row) => [
              /message \d+/.exec((row as HTMLElement).innerText)?.[0],
              row.getBoundingClientRect().bottom,
            ]),
          );
        const jumps = [];
        for (let turns = 0; turns < 3000; turns++) {
          const before = tops();
          const top = before.get(wanted) ?? -1;
          if (top > 150 && top < 700) return jumps;
          list.scrollTop += step;
          for (let i = 0; i < 3; i++) await frame();
          const after = tops();
          const [name, old] =
            [...before].find(([, y]) => y > 330 && y < 450) ?? [];
          const moved = (after.get(name) ?? NaN) - old!;
          if (!(Math.abs(moved) <= Math.abs(step) + 2 && moved * step <= 2))
            jumps.push({ name, moved });
        }
        throw new Error(`${wanted} never came`);
      },
      { wanted, step },
    );
    expect(jumps).toEqual([]);
  }

  test("5,000 messages open at the first unread one, and load both ways without a jump", async () => {
    const { ann, bob, tea, chat, settings } = await setUp();
    await fill(bob, tea.id, 5000, (n) => ({
      text: `message ${n}${n % 7 ? "" : "\nwith a second line"}`,
    }));
    await ann.call("moveCursor", { conversation: tea.id, readSeq: 2500n });
    await expect.poll(async () => (await chat()).unread).toBe(2500n);
    const page = await open(settings);
    await text(page, "Tea club").click();
    await expect
      .poll(() => topOf(page, "New messages"))
      .toSatisfy((top: number) => top > 50 && top < 120);
    await expect.poll(async () => (await chat()).unread).toBeLessThan(2500n);
    expect((await chat()).unread).toBeGreaterThan(2480n);
    await scrollTo(page, "message 2420", -150);
    await scrollTo(page, "message 2580", 150);
    expect(await page.getByTestId("message").count()).toBeLessThan(50);
    await labelled(page, "Jump to latest").click();
    await expect.poll(() => isShown(page, "message 5000")).toBe(true);
    await tea.send("a tall one\n".repeat(20));
    await tea.send("the newest");
    await expect.poll(() => isShown(page, "the newest")).toBe(true);
    // A keyboard takes the lower half.
    await page.setViewportSize({ width: 390, height: 400 });
    await expect.poll(() => topOf(page, "the newest")).toBeLessThan(330);
  });

  test("a new message does not move a reader, a quote leads to its original, and sending goes to the end", async () => {
    const { ann, bob, tea, chat, settings } = await setUp();
    const { id } = await tea.send("the original");
    await fill(bob, tea.id, 200);
    const { seq } = await tea.send({
      text: "an answer",
      replyTo: id,
      quote: "original",
    });
    await ann.call("moveCursor", { conversation: tea.id, readSeq: seq });
    await expect.poll(async () => (await chat()).unread).toBe(0n);
    const page = await open(settings);
    await text(page, "Tea club").click();
    await text(page, "original").click();
    await expect.poll(() => isShown(page, "the original")).toBe(true);
    await send(page, "back again");
    await expect.poll(() => isShown(page, "back again")).toBe(true);
    await labelled(page, /^You, .*, (Sent|Delivered)$/).waitFor();
    await scrollTo(page, "message 180", -150);
    const top = await topOf(page, "message 180");
    await tea.send("meanwhile");
    await page.getByText("Bob: meanwhile").waitFor({ state: "attached" });
    expect(await topOf(page, "message 180")).toBe(top);
  });

  test("swipes pin a chat and reply to a message", async () => {
    const { tea, chat, settings } = await setUp();
    await tea.send("green or black?");
    const page = await open(settings);
    await text(page, "Tea club").waitFor();
    await swipe(page, "Tea club", 220);
    await labelled(page, "Pin").click();
    await expect.poll(async () => (await chat()).pinned).toBe(true);
    await expect.poll(() => labelled(page, "Unpin").count()).toBe(0);
    await text(page, "Tea club").click();
    await text(page, "green or black?").waitFor();
    await swipe(page, "green or black?", -140);
    await text(page, "Replying to Bob").waitFor();
  });

  const light = {};
  const dark = { theme: "dark" } as const;
  const chinese = { locale: "zh-CN", brand: { color: "#07804b", solid: true } };
  const rtl = { dir: "rtl" } as const;
  const large = { brand: { fontSize: 26 } };
  const looks: Record<string, Partial<ChatProviderProps>> = process.env
    .SCREENSHOTS
    ? { light, dark, chinese, rtl, large }
    : {
        light,
        "dark, Chinese, right to left and large": {
          ...dark,
          ...chinese,
          ...rtl,
          ...large,
        },
      };

  test.each(Object.entries(looks))(
    "every screen fits and is accessible: %s",
    async (look, props) => {
      const { world, ann, tea, settings } = await setUp();
      const t = props.locale ? { ...zh, ...phoneZh } : { ...en, ...phoneEn };
      const [mei, omar] = await Promise.all([
        world.user("梅", "mei"),
        world.user("Omar"),
      ]);
      const mine = ann.conversation(tea.id);
      await mine.call("addMembers", { users: [mei.user, omar.user] });
      const assistant = await (
        await world.user("Assistant")
      ).openDirectChat(ann.user);
      await assistant.send({
        poll: {
          question: "Which tea next?",
          options: ["Sencha", "Assam", "Oolong"],
        },
      });
      await assistant.send({
        elements: [
          await assistant.upload(
            new File(["steep"], "Brewing guide.pdf", {
              type: "application/pdf",
            }),
          ),
        ],
      });
      await (
        await assistant.stream()
      ).append(
        "## Oolong\nSteep it for **three minutes**:\n1. Warm the pot\n2. Pour at `90 °C`\n\n| Tea | Minutes |\n|-|-|\n| Green | 2 |",
      );
      await (
        await omar.openDirectChat(ann.user)
      ).send("مرحبا، هل نشرب الشاي غدا؟");
      await (await mei.openDirectChat(ann.user)).send("明天一起喝茶吗？");
      await tea.send({
        elements: [
          await tea.upload(
            new File([photo], "view.jpg", { type: "image/jpeg" }),
          ),
        ],
      });
      const { id } = await tea.send("Shall we meet here on Friday?");
      await mei.conversation(tea.id).react(id, "👍");
      await mei
        .conversation(tea.id)
        .send({ text: "I can bring cups", thread: id });
      await mine.send({ text: "Yes! Five o'clock?", replyTo: id });
      await omar
        .conversation(tea.id)
        .send({ text: "@Ann perfect, see you there", mentions: [ann.user] });

      const page = await open(
        { ...settings, ...props },
        {
          deviceScaleFactor: process.env.SCREENSHOTS ? 2 : 1,
          reducedMotion: "reduce",
        },
      );
      await page.evaluate(axe);
      const check = async (name: string, sign: string | RegExp) => {
        await text(page, sign).first().waitFor();
        if (process.env.SCREENSHOTS) {
          await page.waitForTimeout(500); // for pictures and names, which no assertion needs
          await page.screenshot({
            path: `${process.env.SCREENSHOTS}/${look}-${name}.png`,
          });
        }
        const faults =
          await page.evaluate(`axe.run({ runOnly: ["color-contrast", "button-name", "aria-command-name", "label", "role-img-alt"] })
        .then(({ violations }) => violations.flatMap(({ id, nodes }) => nodes.map(({ html }) => id + " " + html)))`);
        expect.soft(faults, name).toEqual([]);
        expect
          .soft(await page.evaluate(() => document.body.scrollWidth), name)
          .toBe(390);
      };
      const tap = (wanted: string) => text(page, wanted).click();
      const press = (label: string | RegExp) =>
        labelled(page, label).first().click();
      const close = () =>
        labelled(page, t.close).click({ position: { x: 10, y: 10 } });

      await check("chats", /perfect/);
      await swipe(page, "Omar", props.dir ? 250 : -250);
      await check("swipe", t.archive);
      await labelled(page, t.searchEverything).fill("tea");
      await check("search", /Which tea/);
      await labelled(page, t.searchEverything).fill("");
      await press(t.newChat);
      await tap("Omar");
      await check("new-chat", t.start);
      await press(t.goBack);
      await tap("Assistant");
      await check("content", "Which tea next?");
      await press(t.attachMenu);
      await tap(t.takePhoto);
      await press(t.record);
      await check("recording", t.permissionDenied.camera);
      await press(t.close);
      await press(t.send);
      await press(t.attachMenu);
      const chooser = page.waitForEvent("filechooser");
      await tap(t.photoLibrary);
      await (
        await chooser
      ).setFiles({ name: "view.jpg", mimeType: "image/jpeg", buffer: photo });
      await labelled(page, `${t.play}: ${t.audio}`).waitFor();
      await check("attached", t.stop);
      await press(t.attachMenu);
      await tap(t.poll);
      await check("poll", t.pollSend);
      await close();
      await press(t.goBack);
      await tap("Tea club");
      await check("conversation", /perfect/);
      await press(`${t.image}: view.jpg`);
      await labelled(page, "view.jpg").waitFor();
      await press(t.close);
      await hold(page, "Yes! Five o'clock?");
      await check("menu", t.reply);
      await tap(t.reply);
      await labelled(page, t.message).fill("@");
      await check("mentions", t.mentionAllHint);
      await labelled(page, t.message).fill("");
      await tap(t.replies(1));
      await check("thread", "I can bring cups");
      await press(t.goBack);
      await tap("Tea club");
      await check("members", t.owner);
      await tap(t.groupSettings);
      await check("settings", t.save);
      await press(t.goBack);
      await tap("Bob");
      await tap(t.viewProfile);
      await check("profile", t.block);
      await tap(t.reportUserTitle);
      await check("report", t.sendReport);
    },
  );

  test("it restarts offline, and survives a killed node", async () => {
    const { bob, tea, chat, settings } = await setUp();
    await tea.send("before the tunnel");
    let online = true;
    let server = "";
    const sockets = new Set<{ close(): Promise<void> }>();
    const page = await open(settings, {}, (page) =>
      page.routeWebSocket(/./, (socket) => {
        if (!online) return socket.close();
        sockets.add(socket);
        server = new URL(socket.url()).host;
        socket.connectToServer();
      }),
    );
    const stored = () => page.evaluate(() => Object.keys(localStorage).join());
    await text(page, "Tea club").click();
    await expect.poll(async () => (await chat()).unread).toBe(0n);
    await expect.poll(stored).toContain("/timelines/");
    online = false;
    for (const socket of sockets) await socket.close();
    await send(page, "from the tunnel");
    await expect.poll(stored).toContain("/unsent/");
    await page.reload();
    await text(page, "Tea club").click();
    for (const shown of [
      "before the tunnel",
      "from the tunnel",
      en.reconnecting,
    ])
      await text(page, shown).waitFor();
    if (process.env.SCREENSHOTS)
      await page.screenshot({ path: `${process.env.SCREENSHOTS}/offline.png` });
    online = true;
    await labelled(page, /^You, .*, (Sent|Delivered)$/).waitFor();

    await cluster.kill(
      cluster.nodes.find(({ http }) => http.endsWith(server))!.name,
    );
    await send(page, "after the crash");
    await expect
      .poll(() => textsIn(bob, tea.id))
      .toEqual(["before the tunnel", "from the tunnel", "after the crash"]);
    await tea.send("still here");
    await text(page, "still here").waitFor();
    expect(await page.getByTestId("message").count()).toBe(4);
  });
});
