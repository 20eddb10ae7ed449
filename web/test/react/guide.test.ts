import { spawnSync } from "node:child_process";
import { mkdtempSync, rmSync, writeFileSync } from "node:fs";
import path from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { codeBlocks } from "../lib/manual.js";
import { web } from "../lib/paths.js";

test("each component in the React guides compiles", () => {
  // Below web, the examples find React's types.
  const dir = mkdtempSync(path.join(web, ".guide-"));
  onTestFinished(() => rmSync(dir, { recursive: true }));
  const blocks = ["react", "support-widget"]
    .flatMap((page) => codeBlocks(`docs/guides/${page}.md`))
    .filter(({ language }) => language === "tsx");
  expect(blocks.length).toBeGreaterThan(8);
  for (const [index, { code, line }] of blocks.entries())
    writeFileSync(
      path.join(
        dir,
        /^\/\/ (\w+\.tsx)\n/.exec(code)?.[1] ?? `${index}-line-${line}.tsx`,
      ),
      code,
    );
  const paths = {
    "@quorate/client": ["../client/src/index.ts"],
    "@quorate/react": ["../react/src/index.ts"],
    "@quorate/react/*": ["../react/src/*/index.ts"],
  };
  writeFileSync(
    path.join(dir, "tsconfig.json"),
    JSON.stringify({
      extends: "../tsconfig.base.json",
      compilerOptions: {
        noEmit: true,
        noUncheckedSideEffectImports: false,
        paths,
      },
    }),
  );
  const { stdout, status } = spawnSync(
    `${web}/node_modules/.bin/tsc`,
    ["-p", dir],
    { encoding: "utf8" },
  );
  expect({ stdout, status }).toEqual({ stdout: "", status: 0 });
});
