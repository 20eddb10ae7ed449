// The scenarios of test/features in Chromium, against a cluster. client/features.test.ts runs them in Node.
import { execFile } from "node:child_process";
import { readFileSync } from "node:fs";
import path from "node:path";
import { promisify } from "node:util";
import type { Browser, Page } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { connectionErrorTests } from "./connection/suite.js";
import * as features from "./features/index.js";
import { hasChromium, launch } from "./lib/browser.js";
import { bundle } from "./lib/bundle.js";
import { Cluster } from "./lib/cluster.js";
import { web } from "./lib/paths.js";
import { reactNativeGuideTests } from "./native/guide.js";
import { reactNativeTests } from "./native/suite.js";

const cluster = Cluster.forTests({
  args: ["--app-setting=messages.retention-grace=0s"],
});
let browser: Browser;

beforeAll(async () => {
  if (!hasChromium) return;
  browser = await launch();
  return () => browser.close();
});

describe.runIf(hasChromium)("in Chromium", () => {
  let page: Page;

  beforeAll(async () => {
    page = await browser.newPage({ bypassCSP: true });
    await page.goto(`${cluster.servers[0]}/healthz`); // any page of loopback will do
    await page.addScriptTag({
      content: await bundle(
        `export * from "./test/features/index.ts"; export * from "./test/features/released-database.ts"`,
        {
          format: "iife",
          globalName: "features",
        },
      ),
    });
  });

  test("a database of release 0cf5fcdd opens whole", async () => {
    const dump = path.join(web, "test/unit/testdata/store-0cf5fcdd.json");
    await page.evaluate(
      `features.openReleasedDatabase(${readFileSync(dump, "utf8")})`,
    );
  });

  for (const name of features.names) {
    test(name, async () => {
      const setup = { servers: cluster.servers, app: cluster.app };
      await page.evaluate(
        `features.run(${JSON.stringify(name)}, ${JSON.stringify(setup)})`,
      );
    });
  }
});

describe("docs/guides/client-ts.md", () => {
  const read = (file: string) => readFileSync(path.join(web, file), "utf8");
  const blocks = (kind: string) =>
    [
      ...read("../docs/guides/client-ts.md").matchAll(
        new RegExp(`^\`\`\`${kind}\n(.*?)^\`\`\``, "gms"),
      ),
    ].map((match) => match[1]!);

  test("its examples are those of test/examples", () => {
    const examples =
      read("test/examples/first.ts") + read("test/examples/tour.ts");
    expect(blocks("ts")).not.toHaveLength(0);
    for (const block of blocks("ts")) expect(examples).toContain(block);
  });

  test.for(["first", "tour"])(
    "%s.ts runs in Node on the built package, and prints what its comments say",
    async (name) => {
      const file = `test/examples/${name}.ts`;
      const program = await bundle(`import "./${file}"`, {
        alias: {},
        packages: "external",
      });
      const env = {
        QUORATE_SERVERS: cluster.servers.join(),
        QUORATE_APP: cluster.app.id,
        QUORATE_KEY: cluster.app.key,
      };
      const running = promisify(execFile)(
        process.execPath,
        ["--input-type=module"],
        { cwd: web, env, timeout: 120_000 },
      );
      running.child.stdin?.end(program);
      const { stdout } = await running;
      expect(stdout).toBe(
        [...read(file).matchAll(/\/\/ → (.*\n)/g)]
          .map((match) => match[1])
          .join(""),
      );
    },
  );
});

describe("connection errors", () =>
  connectionErrorTests(cluster, () => browser));

describe.runIf(hasChromium)("the React Native guide", () =>
  reactNativeGuideTests(cluster, () => browser),
);

// Last, since it leaves a node dead.
describe("React Native", () => reactNativeTests(cluster));
