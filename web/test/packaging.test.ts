// Installs the packed packages in new projects outside the checkout. It installs from the npm registry.
import { once } from "node:events";
import { readFileSync } from "node:fs";
import path from "node:path";
import {
  Timeline,
  connect,
  signToken,
  textOf,
  type Conversation,
} from "@quorate/client";
import { build } from "esbuild";
import { describe, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import { shell } from "./lib/manual.js";
import { developerEnv, packForTests } from "./lib/packed.js";
import { web } from "./lib/paths.js";
import { spawnBound } from "./lib/spawn.js";
import { until } from "./lib/until.js";
import { shows, stored } from "./react/page.js";

const wait = Number(process.env.WAIT ?? 120_000);

// It takes a minute, so only "make tutorial" runs it.
describe.runIf(process.env.TUTORIAL)("fault 11: the packed kit", () => {
  const cluster = Cluster.forTests({ args: ["--nodes=1"] });
  const env = {
    ...developerEnv,
    DEBUG_PRINT_LIMIT: "0",
    WAIT: String(wait),
  };
  const installIn = packForTests("client", "react");
  const install = (project: string) => installIn(`test/packaging/${project}`);

  async function optionsOf(user: string) {
    const { id: app, key } = cluster.app;
    const token = await signToken({ app, key, user });
    return { servers: cluster.servers, app, token };
  }

  /** Returns a new group of Bob and a user, as Bob sees it. */
  async function groupWith(user: string): Promise<Conversation> {
    const bob = await connect({ ...(await optionsOf("bob")), WebSocket });
    onTestFinished(() => bob.close());
    const { id } = await bob.call("createConversation", {
      name: "Tea",
      members: [user],
    });
    return bob.conversation(id);
  }

  async function answer(chat: Conversation, expected: string): Promise<void> {
    const timeline = new Timeline(chat);
    onTestFinished(() => timeline.close());
    await expect
      .poll(() => timeline.messages.map(textOf), { timeout: 2 * wait })
      .toEqual([expected]);
    await chat.send("Bob answers");
  }

  test("runs under Jest, with React 18", { timeout: 600_000 }, async () => {
    const dir = await install("jest");
    const chat = await groupWith("ann");
    const SETUP = JSON.stringify({
      user: "ann",
      options: await optionsOf("ann"),
      conversation: chat.id,
    });
    const [output] = await Promise.all([
      shell("npx jest 2>&1 || echo failed", dir, { ...env, SETUP }).then(
        (text) => (expect(text).toMatch(/Tests: +5 passed, 5 total/), text),
      ),
      answer(chat, "From Jest 你好"),
    ]);
    expect(output).not.toMatch(/console\.(error|warn)|failed/);
  });

  test(
    "has types for every entry point, with React 18's",
    { timeout: 600_000 },
    async () => {
      const dir = await install("types");
      const tsc = `${web}/node_modules/.bin/tsc6 --noEmit --strict --skipDefaultLibCheck --jsx react-jsx --target es2022`;
      await shell("cp app.ts app.mts && cp app.ts app.cts", dir);
      for (const options of [
        "--module preserve --moduleResolution bundler app.ts requests.ts",
        "--module node16 --moduleResolution node16 app.mts app.cts",
      ])
        expect(
          await shell(`${tsc} ${options} 2>&1 || echo failed`, dir, env),
        ).toBe("");
    },
  );

  test(
    "gives no DOM code to a program that imports only the hooks",
    { timeout: 600_000 },
    async () => {
      const dir = await install("types");
      for (const contents of [
        `export * from "@quorate/react/hooks"`,
        `module.exports = require("@quorate/react/hooks")`,
      ]) {
        const { metafile } = await build({
          stdin: { contents, resolveDir: dir },
          absWorkingDir: dir,
          conditions: [], // without "module", `require` finds the CommonJS copy
          bundle: true,
          metafile: true,
          write: false,
        });
        const files = Object.keys(metafile.inputs);
        expect(files.join()).toContain("hooks/provider.js");
        const packages = files.flatMap(
          (file) =>
            file.match(/(?<=node_modules\/)(@[^/]+\/)?[^/]+/)?.[0] ?? [],
        );
        expect(new Set(packages)).toEqual(
          new Set([
            "react",
            "@bufbuild/protobuf",
            "@quorate/client",
            "@quorate/react",
          ]),
        );
        for (const file of files.filter((one) =>
          one.includes("@quorate/react"),
        ))
          expect(readFileSync(path.join(dir, file), "utf8"), file).not.toMatch(
            /jsx-runtime|\b(document|window|navigator)\.\w/,
          );
      }
    },
  );

  test.runIf(hasChromium)(
    "runs in a production build of Next.js",
    { timeout: 600_000 },
    async () => {
      const dir = await install("next");
      await shell("npx next build", dir, env);
      const chat = await groupWith("cat");
      const { id: app, key } = cluster.app;
      const { servers } = cluster;
      const SETUP = JSON.stringify({ user: "cat", app, key, servers });
      const next = spawnBound(
        "node_modules/.bin/next",
        ["start", "--hostname", "127.0.0.1", "--port", "0"],
        { cwd: dir, env: { ...env, SETUP } },
      );
      onTestFinished(async () => {
        if (next.kill()) await once(next, "exit");
      });
      let printed = "";
      next.stdout!.on("data", (text: Buffer) => (printed += text.toString()));
      const [url] = await until(() => /http:\/\/127[\d.:]+/.exec(printed));

      const browser = await launch();
      onTestFinished(() => browser.close());
      const page = await browser.newPage({ locale: "en" });
      page.setDefaultTimeout(wait);
      const errors: Error[] = [];
      page.on("pageerror", (error) => errors.push(error));
      await page.goto(url);
      await page.locator(".qr-chat-row").click();
      const input = page.getByLabel("Message", { exact: true });
      await input.fill("From Next.js");
      await input.press("Enter");
      await answer(chat, "From Next.js");
      await chat.send({
        contentType: "text/markdown",
        body: new TextEncoder().encode("**on demand**"),
      });
      await shows(page, stored).toEqual(["From Next.js", "Bob answers"]);
      await shows(page, ".qr-markdown strong").toEqual(["on demand"]);

      // Back closes the chat, and Next.js's router keeps the page.
      await page.evaluate(() => history.back());
      await page.locator(".qr-placeholder").waitFor();
      expect(page.url()).toBe(`${url}/`);
      expect(errors).toEqual([]);
    },
  );
});
