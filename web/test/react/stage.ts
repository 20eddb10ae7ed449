import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import {
  Preset,
  connect,
  signToken,
  text,
  type Client,
  type Conversation,
  type Params,
  type Sent,
} from "@quorate/client";
import type { Page } from "playwright-core";
import { afterEach, beforeAll, expect, onTestFinished } from "vitest";
import { WebSocket } from "ws";
import { browsers, type BrowserName } from "../lib/browser.js";
import { bundlePage } from "../lib/bundle.js";
import { Cluster } from "../lib/cluster.js";
import type { View } from "./app.js";

/** Resolves the packages to their sources. */
export const alias = {
  "@quorate/client": "./client/src/index.ts",
  "@quorate/react": "./react/src/index.ts",
  "@quorate/react/livekit": "./react/src/livekit.ts",
};

const types: Record<string, string> = {
  ".js": "text/javascript",
  ".css": "text/css",
};

// With these two methods of the console, React's development build records every element and render for DevTools.
const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Kit</title><link rel="icon" href="data:,">
<script>console.createTask = console.timeStamp = undefined</script>
<link rel="stylesheet" href="style.css"><body style="margin: 0"><main style="height: 100vh"></main><script type="module" src="app.js"></script>`;

type Build = "development" | "production";

/** The test files share a process, so each build of the page is bundled once. */
const bundled: Partial<Record<Build, Map<string, string>>> = {};

/** A node and one page with the kit, for the tests of the calling suite. A test fails if React warns, or if the page loads a URL from a message. */
export class Stage {
  page!: Page;
  readonly #cluster = Cluster.forTests({ args: ["--nodes=1"] });
  #users = 0;

  /** React's development build runs each effect twice, and checks keys and nesting. */
  constructor(build: Build, name: BrowserName = "Chromium") {
    const problems: string[] = [];
    afterEach(() => expect(problems.splice(0)).toEqual([]));
    beforeAll(async () => {
      const files = (bundled[build] ??= await bundlePage(
        { app: "test/react/app.tsx", style: "react/src/styles/index.css" },
        { alias, minify: build === "production" },
      ));
      files.set("/", html);
      const server = createServer(({ url = "" }, response) => {
        const body = files.get(url);
        const type = types[path.extname(url)] ?? "text/html";
        if (!body) problems.push(`request for ${url}`);
        response
          .writeHead(body ? 200 : 404, { "Content-Type": type })
          .end(body);
      }).listen(0, "127.0.0.1");
      await once(server, "listening");
      const browser = await browsers[name].launch();
      const context = await browser.newContext({
        viewport: { width: 1100, height: 700 },
        locale: "en-GB",
        reducedMotion: "reduce",
      });
      const page = (this.page = await context.newPage());
      page.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
      page.on("pageerror", (error) => problems.push(error.message));
      page.on(
        "console",
        (line) =>
          line.type() === "error" &&
          line.args().length > 0 &&
          problems.push(line.text()),
      );
      await page.goto(
        `http://127.0.0.1:${(server.address() as AddressInfo).port}/`,
      );
      return async () => {
        await browser.close();
        server.close();
      };
    });
  }

  /** Calls the server API as the app. */
  api(route: string, body: unknown, method = "POST"): Promise<void> {
    return this.#cluster.admin(method, route, body);
  }

  /** Signs a new user in from Node.js, until the test ends. */
  async user(name: string): Promise<Client> {
    const client = await connect({
      ...(await this.options(name.toLowerCase() + ++this.#users)),
      WebSocket,
    });
    onTestFinished(() => client.close());
    await client.call("setProfile", { name });
    return client;
  }

  /** Creates a group of the new users Ann, who owns it, and Bob. Returns it as each of them sees it. */
  async group(
    fields: Pick<Params<"createConversation">, "policy"> = {},
  ): Promise<[Conversation, Conversation]> {
    const [ann, bob] = await Promise.all([this.user("Ann"), this.user("Bob")]);
    const { id } = await ann.call("createConversation", {
      name: "Tea",
      members: [bob.user],
      preset: Preset.WORK,
      ...fields,
    });
    await expect
      .poll(async () => (await ann.call("listChats", {})).chats.length)
      .toBe(1);
    return [ann.conversation(id), bob.conversation(id)];
  }

  /** Shows a conversation in the page, on another device of its user. */
  async show(
    { client: { user }, id }: Conversation,
    view: Partial<View> = {},
  ): Promise<Page> {
    const options = await this.options(user);
    await this.page.evaluate((view) => window.show(view), {
      user,
      options,
      conversation: id,
      ...view,
    });
    await this.page
      .locator(view.pageSize ? ".qr-scroller" : `[data-conversation="${id}"]`)
      .waitFor({ state: "attached" });
    return this.page;
  }

  /** Returns the options of a client, with a new token. */
  async options(user: string) {
    const {
      servers,
      app: { id: app, key },
    } = this.#cluster;
    return { servers, app, token: await signToken({ app, key, user }) };
  }
}

/** The text of the nth message that `fill` sends. Their heights differ. */
export const nth = (n: number) =>
  `#${n}.${" The quick brown fox jumps over the lazy dog.".repeat((n * n) % 7)}`;

/** Sends the messages from `first` to `last`. */
export async function fill(
  to: Conversation,
  first: number,
  last: number,
): Promise<Sent[]> {
  const sent: Sent[] = [];
  for (let n = first; n <= last; n += 1000)
    sent.push(
      ...(await Promise.all(
        Array.from({ length: Math.min(1000, last - n + 1) }, (_, i) =>
          to.send({ ...text(nth(n + i)), askReceipts: true }),
        ),
      )),
    );
  return sent;
}
