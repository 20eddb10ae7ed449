import { ClientFrameSchema, connect, signToken } from "@quorate/client";
import { sizeDelimitedPeek } from "@bufbuild/protobuf/wire";
import { fromBinary } from "@bufbuild/protobuf";
import type { Browser } from "playwright-core";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { bundle } from "../lib/bundle.js";
import type { Cluster } from "../lib/cluster.js";
import { codeBlocks } from "../lib/manual.js";
import { web } from "../lib/paths.js";

/** Returns the names of the requests in a WebSocket message. */
function requestsIn(bytes: Uint8Array): string[] {
  const { size, offset, eof } = sizeDelimitedPeek(bytes);
  if (eof) return [];
  const { body } = fromBinary(
    ClientFrameSchema,
    bytes.subarray(offset, offset + size),
  );
  const rest = requestsIn(bytes.subarray(offset + size));
  return body.case === "request" ? [body.value.op.case!, ...rest] : rest;
}

/** Returns the guide's app as a script for a browser. Only its native modules and its server are replaced. */
function bundleGuide(server: string, settings: object): Promise<string> {
  let { code } = codeBlocks("docs/guides/react-native.md").find(
    ({ heading }) => heading === "Build your own screens",
  )!;
  for (const [native, replacement] of Object.entries({
    'import "react-native-get-random-values";': "",
    'import AsyncStorage from "@react-native-async-storage/async-storage";': `
      const AsyncStorage = {
        getItem: async (key) => localStorage.getItem(key),
        setItem: async (key, value) => localStorage.setItem(key, value),
        removeItem: async (key) => localStorage.removeItem(key),
        getAllKeys: async () => Object.keys(localStorage),
      };`,
    "wss://chat.example.org": server,
  })) {
    expect(code).toContain(native);
    code = code.replace(native, replacement);
  }
  const contents = `const { app, user, device, token } = ${JSON.stringify(settings)};
    const fetchToken = async () => token;
    ${code}
    import { Outbox } from "@quorate/client";
    import { AppRegistry } from "react-native";
    window.sendRefused = (draft) => new Outbox(client, store).send("tea", draft);
    AppRegistry.registerComponent("App", () => App);
    AppRegistry.runApplication("App", { rootTag: document.querySelector("main") });`;
  return bundle("", {
    stdin: { contents, loader: "tsx", resolveDir: web },
    alias: {
      "@quorate/client": "./client/src/index.ts",
      "@quorate/client/key-value": "./client/src/key-value-store.ts",
      "@quorate/react/hooks": "./react/src/hooks/index.ts",
      "react-native": "react-native-web",
    },
    format: "iife",
    jsx: "automatic",
    define: { "process.env.NODE_ENV": '"production"', global: "window" },
  });
}

/** Declares the test of the guide's screen, on react-native-web. */
export function reactNativeGuideTests(
  cluster: Cluster,
  browser: () => Browser,
): void {
  test("the screen opens at the newest page, reads older ones on demand, and shows what is unsent", async () => {
    const {
      servers,
      app: { id: app, key },
    } = cluster;
    const user = "gina";
    const token = await signToken({ app, key, user });
    const laptop = await connect({ servers, app, token, WebSocket });
    onTestFinished(() => laptop.close());
    await laptop.call("createConversation", { id: "tea" });
    const tea = laptop.conversation("tea");
    await Promise.all(
      Array.from({ length: 300 }, (_, i) => tea.send(`#${i + 1}`)),
    );

    const content = await bundleGuide(servers[0]!, {
      app,
      user,
      device: "phone",
      token,
    });
    const page = await browser().newPage({
      bypassCSP: true,
      viewport: { width: 390, height: 700 },
    });
    onTestFinished(() => page.close());
    const requests: string[] = [];
    page.on("websocket", (socket) =>
      socket.on("framesent", ({ payload }) =>
        requests.push(...requestsIn(payload as Buffer)),
      ),
    );
    const pages = () => requests.filter((name) => name === "history").length;
    const start = async () => {
      await page.goto(`${servers[0]!.replace("ws", "http")}/healthz`); // any page of loopback will do
      await page.setContent(
        `<body style="margin: 0"><main style="display: flex; height: 100vh"></main>`,
      );
      await page.addScriptTag({ content });
    };
    const row = (text: string) => page.getByText(text, { exact: true });
    const isAtBottom = (text: string) =>
      expect
        .poll(() =>
          row(text).evaluate((one) =>
            Math.round(innerHeight - one.getBoundingClientRect().bottom),
          ),
        )
        .toBe(0);

    await start();
    await isAtBottom("#300");
    await row("#251").waitFor({ state: "attached" }); // the list has rendered the whole page
    await tea.send("#301");
    await isAtBottom("#301");
    expect(pages()).toBe(1);

    await row("#251").scrollIntoViewIfNeeded();
    await row("#250").waitFor({ state: "attached" });
    expect(pages()).toBe(2);

    await page.evaluate(
      `window.sendRefused({ elements: [{ what: { case: "text", value: "Cake?" } }], replyTo: "nothing" })`,
    );
    await start();
    await isAtBottom("Cake? (not sent)");
  });
}
