// The React kit in Chromium, in StrictMode, against a cluster. SCREENSHOTS=DIR keeps pictures.
import { createRequire } from "node:module";
import { runInThisContext } from "node:vm";
import { describe, expect, test } from "vitest";
import { hasChromium } from "./lib/browser.js";
import { bundle } from "./lib/bundle.js";
import { accountTests } from "./react/account.js";
import { composerTests } from "./react/composer.js";
import { contentTests } from "./react/content.js";
import { listTests } from "./react/list.js";
import { panelTests } from "./react/panels.js";
import { Stage, alias } from "./react/stage.js";

describe.runIf(hasChromium)("the React kit", () => {
  const stage = new Stage("development");
  for (const tests of [
    listTests,
    composerTests,
    contentTests,
    panelTests,
    accountTests,
  ])
    tests(stage);
});

test("a server renders the fallback, and does not connect", async () => {
  const program = await bundle(
    `import { Chat, QuorateProvider } from "@quorate/react";
     import { createElement as h } from "react";
     import { renderToString } from "react-dom/server";
     const options = { app: "a", servers: [], token: () => output("token") };
     output(renderToString(h(QuorateProvider, { user: "tom", options, fallback: "wait" }, h(Chat))));`,
    {
      alias,
      platform: "node",
      format: "cjs",
      external: ["react", "react-dom"],
    },
  );
  const outputs: string[] = [];
  const run = runInThisContext(`(require, output) => {${program}\n}`) as (
    ...args: unknown[]
  ) => void;
  run(createRequire(import.meta.url), (text: string) => outputs.push(text));
  expect(outputs).toEqual(["wait"]);
});

test("the hooks import only React and the client, and use no browser API", async () => {
  const hooks = await bundle(`export * from "./react/src/hooks/index.ts"`, {
    alias: {},
    packages: "external",
    minify: true,
  });
  expect(new Set(hooks.match(/(?<=from")[^"]+/g))).toEqual(
    new Set(["react", "@quorate/client"]),
  );
  expect(hooks).not.toMatch(
    /\b(document|window|navigator|crypto|URL|Blob|Intl|Text(En|De)coder|structuredClone|AbortSignal)\b/,
  );
});

test("the headless entry point has the logic of the components, and needs no DOM", async () => {
  const headless = await bundle(
    `export * from "./react/src/headless/index.ts"`,
    { alias: {}, packages: "external", minify: true },
  );
  expect(new Set(headless.match(/(?<=from")[^"]+/g))).toEqual(
    new Set(["react", "@quorate/client", "@bufbuild/protobuf"]),
  );
  // Texts speak of windows and documents too.
  expect(headless).not.toMatch(
    /\b(document|window|navigator|crypto|localStorage)[.?]+\w|getComputedStyle|matchMedia|"(div|span|p|small)"|"qr-/,
  );
  for (const name of [
    "previewOf",
    "groupingOf",
    "useMessageMenu",
    "defineMessageType",
    "useFeatures",
    "themeOf",
    "useMessages",
    "zh",
  ])
    expect(headless).toMatch(new RegExp(`as ${name}\\b`));
});
