// The packed client in a new project outside the checkout: the guides' programs, and the entry point for mini programs.
// The shared scenarios in e2e/clients cover that entry point's features.
import { once } from "node:events";
import {
  cpSync,
  existsSync,
  mkdtempSync,
  readFileSync,
  readdirSync,
  rmSync,
  writeFileSync,
} from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { signToken, type Media } from "@quorate/client";
import { Linter } from "eslint";
import {
  afterAll,
  beforeAll,
  describe,
  expect,
  onTestFinished,
  test,
} from "vitest";
import { WebSocketServer } from "ws";
import type * as Entry from "../client/src/miniprogram/index.js";
import { Cluster } from "./lib/cluster.js";
import { codeBlocks, shell } from "./lib/manual.js";
import { web } from "./lib/paths.js";
import { until } from "./lib/until.js";
import type { PhoneOptions } from "./miniprogram/phone.js";
import { Runtime } from "./miniprogram/runtime.js";

const cluster = Cluster.forTests({ args: ["--nodes=1"] });
const project = mkdtempSync(path.join(tmpdir(), "quorate-packed-"));
const entryName = "@quorate/client/miniprogram";
afterAll(() => rmSync(project, { recursive: true }));

beforeAll(async () => {
  // "make web" has built the package. Its dependencies are linked, so that no registry is needed.
  await shell(
    `npm pack --silent --ignore-scripts --workspace client --pack-destination ${project}`,
    web,
  );
  await shell(
    `echo {} >package.json
    npm install --offline --no-audit --no-fund --ignore-scripts ./quorate-*.tgz ${web}/node_modules/{@bufbuild/protobuf,ws}`,
    project,
  );
  // This is what WeChat's "build npm" does with a package that has the field `miniprogram`.
  const installed = path.join(project, "node_modules/@quorate/client");
  const { miniprogram } = JSON.parse(
    readFileSync(`${installed}/package.json`, "utf8"),
  ) as { miniprogram: string };
  cpSync(
    path.join(installed, miniprogram),
    path.join(project, "miniprogram_npm/@quorate/client"),
    { recursive: true },
  );
});

function resolve(name: string, from: string): string {
  const base = name.startsWith(".")
    ? path.join(from, "..", name)
    : path.join(project, "miniprogram_npm", name);
  return [`${base}.js`, `${base}/index.js`].find(existsSync) ?? base;
}

const newDirectory = () => mkdtempSync(path.join(project, "data"));
const tokenOf = (user: string) =>
  signToken({ app: cluster.app.id, key: cluster.app.key, user });
const programOf = (page: string, language: string) =>
  codeBlocks(`docs/guides/${page}`).find(
    (block) => block.language === language,
  )!.code;
const outputOf = (program: string) => /\/\/ → (.*)/.exec(program)![1]!;

function newRuntime(options: Partial<PhoneOptions> = {}): Runtime {
  return new Runtime(
    { name: "wx", storage: newDirectory(), files: newDirectory(), ...options },
    resolve,
  );
}

function launch(options?: Partial<PhoneOptions>) {
  const runtime = newRuntime(options);
  const entry = runtime.load<typeof Entry>(resolve(entryName, ""));
  const platform = new entry.MiniProgram(
    runtime.phone.api as Entry.MiniProgramApi,
  );
  const start = (more?: Partial<Entry.MiniProgramOptions>) => {
    const client = platform.createClient({
      servers: cluster.servers,
      app: cluster.app.id,
      token: () => tokenOf("mei"),
      ...more,
    });
    onTestFinished(() => client.close());
    return client;
  };
  return { runtime, entry, platform, start };
}

test("the program of client-ts.md runs", async () => {
  const program = programOf("client-ts.md", "ts");
  writeFileSync(path.join(project, "first.mjs"), program);
  const { id, key } = cluster.app;
  const env = {
    ...process.env,
    QUORATE_SERVERS: cluster.servers.join(),
    QUORATE_APP: id,
    QUORATE_KEY: key,
  };
  expect(await shell("node first.mjs", project, env)).toBe(
    `${outputOf(program)}\n`,
  );
});

describe("in a mini program", () => {
  test("the program of client-miniprogram.md runs, and defines no globals", async () => {
    const token = await tokenOf("tom");
    let requests = 0;
    const backEnd = createServer((_, response) =>
      requests++ === 0
        ? response.writeHead(502).end("Bad Gateway")
        : response.end(token),
    );
    await once(backEnd.listen(0, "127.0.0.1"), "listening");
    onTestFinished(() => void backEnd.close());
    const tokenUrl = `http://127.0.0.1:${(backEnd.address() as AddressInfo).port}`;
    const config = JSON.stringify({
      servers: cluster.servers,
      app: cluster.app.id,
      tokenUrl,
    });
    const program = programOf("client-miniprogram.md", "js");
    writeFileSync(
      path.join(project, "config.js"),
      `module.exports = ${config}`,
    );
    writeFileSync(path.join(project, "app.js"), program);

    const runtime = newRuntime();
    onTestFinished(() => runtime.stop());
    let launched: Promise<void> | undefined;
    runtime.context.App = (app: { onLaunch(): Promise<void> }) =>
      (launched = app.onLaunch());
    const globals = () =>
      runtime.run("Reflect.ownKeys(this).map(String).join()");
    const before = globals();
    runtime.load(path.join(project, "app.js"));
    await launched;
    await expect
      .poll(() => new Set(runtime.logged))
      .toEqual(new Set([outputOf(program)]));
    expect(globals()).toBe(before);
  });

  test("bundlers find the entry point, and it is small and needs no compiler", async () => {
    const script = `import * as entry from "${entryName}"; console.log(typeof entry.MiniProgram)`;
    expect(
      await shell(`node --input-type=module -e '${script}'`, project),
    ).toBe("function\n");
    const code = readFileSync(resolve("@quorate/client", ""), "utf8");
    expect(code.length).toBeLessThan(355_000);
    const languageOptions = {
      ecmaVersion: 2015,
      sourceType: "commonjs",
    } as const;
    expect(new Linter().verify(code, { languageOptions })).toEqual([]);
  });

  test.for(["BigInt", "DataView.prototype.getBigInt64"])(
    "an engine without %s gets a clear error",
    (missing) => {
      const runtime = newRuntime();
      runtime.run(`delete this.${missing}`);
      expect(() => runtime.load(resolve(entryName, ""))).toThrow(
        "needs iOS 15",
      );
    },
  );

  test("a node that is not in the list of domains is named, and the next is tried", async () => {
    const { start } = launch({ domains: [new URL(cluster.servers[0]!).host] });
    const client = start({
      servers: ["wss://127.0.0.1:443", ...cluster.servers],
    });
    const failures: string[] = [];
    client.on("connectFailed", ({ message }) => failures.push(message));
    await client.ready();
    expect(failures.join()).toMatch(
      /127.0.0.1:443.*add the node to the mini program's server domains/,
    );
  });

  test("a socket that opens after the client has given it up is closed", async () => {
    let admit: (() => void) | undefined;
    const slow = new WebSocketServer({
      host: "127.0.0.1",
      port: 0,
      verifyClient: (_, done) => (admit = () => done(true)),
    });
    onTestFinished(() => slow.close());
    await once(slow, "listening");
    const { runtime, start } = launch();
    const client = start({
      servers: [`ws://127.0.0.1:${(slow.address() as AddressInfo).port}`],
      attemptMillis: 600_000,
    });
    await until(() => admit);
    await client.close();
    expect(runtime.phone.sockets.size).toBe(1);
    admit!();
    await expect.poll(() => runtime.phone.sockets.size).toBe(0);
  });

  test("the client reconnects when the network changes, and stops listening when it ends", async () => {
    const { runtime, start } = launch({ name: "uni" });
    const { events } = runtime.phone;
    const client = start();
    const losses: string[] = [];
    client.on("disconnected", ({ message }) => losses.push(message));
    for (const networkType of ["4g", "5g", "wifi"]) {
      await client.devices();
      events.emit("NetworkStatusChange", { isConnected: true, networkType });
    }
    await client.devices();
    expect(losses).toEqual(
      Array(2).fill(expect.stringContaining("the network has changed")),
    );
    await client.close();
    expect(events.eventNames()).toEqual([]);
  });

  test("a full storage drops cached timelines for an unsent message, and nothing else", async () => {
    const { runtime, platform } = launch();
    const api = runtime.phone.api as Entry.MiniProgramApi;
    const store = platform.store("mei");
    const messages = Array.from({ length: 200 }, () => ({
      from: "茶".repeat(4000),
    })) as Entry.Message[];
    await store.put("timelines", "long", { messages, more: false });
    expect(await store.get("timelines", "long")).toMatchObject({
      more: true,
      messages: { length: 50 },
    });

    const room = 10 * 1024 - api.getStorageInfoSync().currentSize;
    for (let i = 0; i < 10; i++)
      api.setStorageSync(`own ${i}`, "x".repeat(room * 102));
    await expect(
      store.put("chats", "file 1 0 0", {
        chats: [],
        bytes: runtime.run("new Uint8Array(2 ** 19)"),
      }),
    ).rejects.toMatchObject({ code: "storage_full" });
    expect(await store.all("timelines")).toHaveLength(1);

    const draft = { clientId: "x".repeat(100_000) };
    await store.put("unsent", "1", {
      clientId: "1",
      conversation: "c",
      millis: 1,
      draft,
    });
    expect(await store.all("timelines")).toHaveLength(0);
    expect(api.getStorageInfoSync().keys).toHaveLength(11);
  });

  test("a failed download leaves the old file", async () => {
    const files = newDirectory();
    const { platform, start } = launch({ files });
    const client = start();
    const chat = client.conversation(
      (await client.call("createConversation", {})).id,
    );
    const target = path.join(files, "menu.txt");
    writeFileSync(target, "oolong");
    const element = await chat.upload(await platform.file(target));
    await chat.send({ elements: [element] });
    const { fileId } = element.what.value as Media;
    writeFileSync(target, "old");

    await expect(
      platform.download(chat, "absent", target),
    ).rejects.toHaveProperty("code");
    await expect(chat.download(fileId)).rejects.toThrow("MiniProgram.download");
    await expect(platform.file(`${target}.absent`)).rejects.toThrow(
      "getFileInfo:fail",
    );
    expect([readdirSync(files), readFileSync(target, "utf8")]).toEqual([
      ["menu.txt"],
      "old",
    ]);
    await platform.download(chat, fileId, target);
    expect([readdirSync(files), readFileSync(target, "utf8")]).toEqual([
      ["menu.txt"],
      "oolong",
    ]);
  });
});
