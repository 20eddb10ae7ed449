// Builds the apps in web/examples with the packed packages, and uses them in Chromium. It installs from the npm registry.
// "make tutorial" runs it, and "make example-next" runs the marketplace in Next.js.
import { once } from "node:events";
import { createRequire } from "node:module";
import { gzipSync } from "node:zlib";
import type { Browser, Locator, Page } from "playwright-core";
import {
  afterAll,
  beforeAll,
  describe,
  expect,
  onTestFinished,
  test,
} from "vitest";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import { shell } from "./lib/manual.js";
import { developerEnv, packForTests } from "./lib/packed.js";
import { post } from "./lib/server-api.js";
import { spawnBound } from "./lib/spawn.js";
import { until } from "./lib/until.js";
import { photograph, shows, stored, violations } from "./react/page.js";

const jwt = createRequire(import.meta.url)("jsonwebtoken") as {
  sign(claims: object, secret: string): string;
};

const inNext = !!process.env.EXAMPLE_NEXT;
const phone = { width: 390, height: 760 };
const style = (element: Locator, name: string) =>
  element.evaluate(
    (one, name) => getComputedStyle(one).getPropertyValue(name),
    name,
  );
const focused = (element: Locator) =>
  expect
    .poll(() => element.evaluate((one) => one.matches(":focus")))
    .toBe(true);
const button = (within: Page | Locator, name: string) =>
  within.getByRole("button", { name, exact: true });
const input = (within: Page | Locator) =>
  within.getByRole("textbox", { name: "Message", exact: true });

async function say(within: Page | Locator, text: string): Promise<void> {
  await input(within).fill(text);
  await input(within).press("Enter");
}

describe.runIf(inNext || (process.env.TUTORIAL && hasChromium))(
  "the example",
  () => {
    const install = packForTests("client", "react", "server");
    let browser: Browser;
    beforeAll(async () => void (browser = await launch()));
    afterAll(() => browser?.close());

    /** Builds and serves an example during the calling suite, with a cluster of its own. */
    function serve(
      name: string,
      build: string,
      [program, ...args]: string[],
      more?: string,
    ) {
      const cluster = Cluster.forTests({ args: ["--nodes=1"] });
      const app = { cluster, url: "" };
      beforeAll(async () => {
        const cwd = await install(`examples/${name}`, more);
        await shell(`${build} >&2`, cwd, developerEnv);
        const server = spawnBound(program!, args, {
          cwd,
          stdio: ["ignore", "pipe", "inherit"],
          env: {
            ...developerEnv,
            PORT: "0",
            QUORATE_URL: cluster.servers[0],
            QUORATE_APP: cluster.app.id,
            QUORATE_MASTER_KEY: cluster.app.master_key,
          },
        });
        let printed = "";
        server.stdout!.on(
          "data",
          (text: Buffer) => (printed += text.toString()),
        );
        [app.url] = await until(() => /http:\/\/127[\d.:]+/.exec(printed));
        return async () => void (server.kill() && (await once(server, "exit")));
      }, 600_000);
      return app;
    }

    /** Returns a page of a new browser profile. An uncaught error fails the test. */
    async function newPage(url?: string): Promise<Page> {
      const context = await browser.newContext({ locale: "en" });
      context.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
      const page = await context.newPage();
      const errors: Error[] = [];
      page.on("pageerror", (error) => errors.push(error));
      onTestFinished(async () => {
        await context.close();
        expect(errors).toEqual([]);
      });
      if (url) await page.goto(url);
      return page;
    }

    describe("marketplace", () => {
      const app = inNext
        ? serve(
            "marketplace",
            "npx next build",
            [
              "node_modules/.bin/next",
              "start",
              "--hostname",
              "127.0.0.1",
              "--port",
              "0",
            ],
            "next@16",
          )
        : serve("marketplace", "npm run build", ["node", "server.js"]);
      const green = "rgb(10, 115, 80)";

      test("has a brand, flat rows and orders", async () => {
        const ann = await newPage(app.url);
        const row = ann.locator(".qr-chat-row", {
          hasText: "Order 4711: Teapot",
        });
        await row.click();
        const price = ann.getByText("€42.00");
        expect(await style(price, "background-color")).toBe(green);
        expect(await style(price, "padding-left")).toBe("8px");
        expect(await style(input(ann), "font-family")).toBe("Georgia, serif");
        expect(await ann.locator(".qr-bubble").count()).toBe(0);

        const bob = await newPage(`${app.url}/?user=bob&listing`);
        await button(bob, "Attach").click();
        await bob.getByRole("button", { name: "Send order" }).click();
        await ann.getByText("€18.00").hover();
        await ann
          .locator(".qr-chat-row", { hasText: "Order 4712: Two cups" })
          .waitFor();
        await button(
          ann.locator(".qr-item", { hasText: "€18.00" }),
          "Reply",
        ).click();
        await say(ann, "I will take them.");
        await shows(bob, ".qr-quote").toEqual([
          expect.stringContaining("Order 4712: Two cups"),
        ]);

        await photograph(ann, "market-inbox");
        await photograph(bob, "market-listing");
        for (const page of [ann, bob]) {
          expect(await violations(page)).toEqual([]);
          await page.setViewportSize(phone);
          await expect
            .poll(() =>
              page.evaluate(() => document.documentElement.scrollWidth),
            )
            .toBe(phone.width);
        }
      });

      test("has the widget as a component", async () => {
        const ann = await newPage(`${app.url}/?listing`);
        expect(await style(button(ann, "Support"), "background-color")).toBe(
          green,
        );
        await button(ann, "Support").click();
        const window = ann.getByRole("dialog", { name: "Support" });
        await focused(input(window));
        await say(window, "Can I return it?");
        await shows(ann, `dialog ${stored}`).toEqual(["Can I return it?"]);
        await photograph(ann, "market-widget");
        expect(await violations(ann)).toEqual([]);
      });
    });

    describe.skipIf(inNext)("support widget", () => {
      const app = serve("support-widget", "npm run build", [
        "node",
        "server.js",
      ]);
      const launcher = (page: Page) => page.locator(".qr-launcher");
      const windowOf = (page: Page) =>
        page.getByRole("dialog", { name: "Tea shop" });
      const sessionRoute = "**/support/session";

      /** Opens the widget, and returns the session that it gets. */
      async function open(page: Page) {
        const [response] = await Promise.all([
          page.waitForResponse(sessionRoute),
          launcher(page).press("Enter"),
        ]);
        await input(page).waitFor();
        return (await response.json()) as {
          user: string;
          conversation: string;
        };
      }

      test("a visitor asks, agents answer by name, and a closed widget counts and reads nothing", async () => {
        const sam = await newPage(`${app.url}/inbox.html?agent=sam`);
        const visitor = await newPage(app.url);
        const { user, conversation } = await open(visitor);
        await focused(input(visitor));
        await sam.getByText("No chats yet").waitFor();
        await say(visitor, "Do you ship to Norway?");
        await shows(visitor, stored).toHaveLength(1);
        await visitor.keyboard.press("Escape");
        await windowOf(visitor).waitFor({ state: "hidden" });
        await focused(launcher(visitor));

        await sam.locator(".qr-chat-row", { hasText: "Norway" }).click();
        await say(sam, "We do, in three days.");
        await button(visitor, "Tea shop, 1 unread").waitFor();
        await shows(visitor, ".qr-widget > [role=status]").toEqual([
          "Tea shop, 1 unread",
        ]);
        await visitor.reload();
        await button(visitor, "Tea shop, 1 unread").waitFor();
        await post(
          app.cluster,
          "send_message",
          { conversation, text: "It is free above €30." },
          "kim",
        );
        await button(visitor, "Tea shop, 2 unread").waitFor();
        await photograph(visitor, "widget-closed");
        expect(await violations(visitor)).toEqual([]);
        const unread = async () => {
          const { body } = await post<{ chats: { unread?: string }[] }>(
            app.cluster,
            "list_chats",
            {},
            user,
          );
          return Number(body.chats[0]!.unread ?? 0);
        };
        expect(await unread()).toBe(2);

        await button(visitor, "Ask us").click();
        await shows(visitor, ".qr-sender").toEqual(["Sam", "Kim"]);
        await expect.poll(unread).toBe(0);
        // The divider is above the first answer, and not above the visitor's own question.
        await shows(visitor, ".qr-divider").toEqual([
          expect.any(String),
          "New messages",
        ]);
        await shows(visitor, ".qr-unread + .qr-item .qr-text").toEqual([
          "We do, in three days.",
        ]);
        expect(await style(launcher(visitor), "color")).toMatch(
          /255, 255, 255|srgb-linear 1 1 1/,
        );
        await button(visitor, "Tea shop").waitFor();
        await photograph(visitor, "widget-open");
        await photograph(sam, "widget-inbox");
        for (const page of [visitor, sam])
          expect(await violations(page)).toEqual([]);
        await button(windowOf(visitor), "Close").click();
        await focused(button(visitor, "Ask us"));

        await sam.locator(".qr-header").getByRole("button").last().click();
        await button(sam, "Close ticket").click();
        await sam.getByText("No chats yet").waitFor();
        await sam.getByLabel("Status").selectOption("closed");
        await shows(sam, ".qr-chat-row").toHaveLength(1);
        await launcher(visitor).click();
        await say(visitor, "One more thing");
        await shows(sam, ".qr-chat-row").toHaveLength(0);
      });

      test("it loads little and asks for no session until it is opened, and leaves the page alone", async () => {
        const page = await newPage();
        const loaded: Promise<Buffer>[] = [];
        page.on("response", (response) => {
          if (/\/(widget|support)\//.test(response.url()))
            loaded.push(response.body());
        });
        let sessions = 0;
        await page.route(
          sessionRoute,
          (route) => (sessions++, route.continue()),
        );
        await page.goto(app.url);
        await launcher(page).waitFor();
        expect(await violations(page)).toEqual([]);
        const bytes = gzipSync(Buffer.concat(await Promise.all(loaded))).length;
        console.log(`before it is opened: ${bytes} bytes`);
        expect(bytes).toBeLessThan(110_000);
        expect(sessions).toBe(0);

        await open(page);
        expect(
          await page.evaluate(() => [
            document.styleSheets.length,
            document.adoptedStyleSheets.length,
          ]),
        ).toEqual([1, 0]);
        const looks = () =>
          Promise.all(
            [launcher(page), input(page), windowOf(page).locator("h2")].flatMap(
              (element) =>
                [
                  "color",
                  "font",
                  "letter-spacing",
                  "text-transform",
                  "width",
                ].map((name) => style(element, name)),
            ),
          );
        const before = await looks();
        await page.addStyleTag({
          content: `html { font-size: 10px } *, .qr-launcher { color: red !important; letter-spacing: 3px !important; text-transform: uppercase }`,
        });
        expect(await looks()).toEqual(before);

        await page.evaluate(() =>
          addEventListener("keydown", (event) => event.preventDefault()),
        );
        await input(page).pressSequentially("a/b");
        await button(page, "Emoji").click();
        await page.locator(".qr-emojis-list").getByText("😀").first().click();
        await expect.poll(() => input(page).inputValue()).toBe("a/b😀");
      });

      test("on a phone it fills the screen, and keeps the focus", async () => {
        const page = await newPage(app.url);
        await page.setViewportSize(phone);
        await open(page);
        expect(await windowOf(page).boundingBox()).toEqual({
          x: 0,
          y: 0,
          ...phone,
        });
        await page.locator("#ask").focus();
        await focused(input(page));
        expect(await violations(page)).toEqual([]);
        await page.keyboard.press("Escape");
        await focused(launcher(page));
      });

      test("it outlasts a failing back end, an expired token and a lost cookie", async () => {
        const page = await newPage(app.url);
        await page.route(
          sessionRoute,
          (route) => route.fulfill({ status: 502 }),
          { times: 1 },
        );
        await launcher(page).click();
        await button(page, "Retry").click();
        await say(page, "Before");
        await shows(page, stored).toEqual(["Before"]);

        const reloadWithExpiredToken = async (then?: () => Promise<void>) => {
          await page.route(
            sessionRoute,
            async (route) => {
              const session = (await (await route.fetch()).json()) as {
                user: string;
              };
              const { id: aud, key } = app.cluster.app;
              const iat = Math.floor(Date.now() / 1000) - 7200;
              const token = jwt.sign(
                { sub: session.user, aud, iat, exp: iat + 60 },
                key,
              );
              await then?.();
              await route.fulfill({ json: { ...session, token } });
            },
            { times: 1 },
          );
          await page.reload();
          await launcher(page).click();
        };
        await reloadWithExpiredToken();
        await say(page, "After");
        await shows(page, stored).toEqual(["Before", "After"]);

        await reloadWithExpiredToken(() => page.context().clearCookies());
        await page.getByText("No messages yet").waitFor();
        await say(page, "As somebody else");
        await shows(page, stored).toEqual(["As somebody else"]);
      });
    });
  },
);
