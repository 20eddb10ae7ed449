// Apps use the kit's exports, props, class names and variables, so a release keeps them all.
// After a release, run this with REWRITE=1.
import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { expect, test } from "vitest";
import * as hooks from "../../../react/src/hooks/index.js";
import * as kit from "../../../react/src/index.js";
import { web } from "../../lib/paths.js";

const golden = `${web}/test/react/unit/testdata/released.txt`;

function read(pattern: RegExp): string {
  const source = `${web}/react/src`;
  return readdirSync(source, { recursive: true, encoding: "utf8" })
    .filter((file) => pattern.test(file))
    .map((file) => readFileSync(`${source}/${file}`, "utf8"))
    .join("\n");
}

function surface(): string[] {
  const [code, styles] = [read(/\.tsx?$/), read(/\.css$/)];
  const each = (kind: string, names: Iterable<string>) =>
    [...names].map((name) => `${kind} ${name}`);
  const props = [
    ...code.matchAll(
      /^export interface (\w+(?:Props|Components))\b[^{]*\{\n(.*?)^\}/gms,
    ),
  ].flatMap(([, name, body]) =>
    each(name!, body!.match(/(?<=^ {2})\w+\??(?=:)/gm) ?? []),
  );
  return [
    ...new Set([
      ...each("export", Object.keys(kit)),
      ...each("hook", Object.keys(hooks)),
      ...each("rendered", code.match(/(?<![-.\w])qr-[\w-]+/g)!),
      ...each("styled", styles.match(/(?<=\.)qr-[\w-]+/g)!),
      ...each("variable", styles.match(/(?<=var\(\s*)--qr-[\w-]+/g)!),
      ...props,
    ]),
  ].sort();
}

test("the kit has all that the last release had", () => {
  if (process.env.REWRITE) writeFileSync(golden, `${surface().join("\n")}\n`);
  // These have moved to an interface that `ChatRootProps` extends.
  const inherited = [
    "strings?",
    "reactions?",
  ] satisfies `${keyof kit.ChatRootProps}?`[];
  const present = new Set([
    ...surface(),
    ...inherited.map((name) => `ChatRootProps ${name}`),
  ]);
  const released = readFileSync(golden, "utf8").trim().split("\n");
  expect(released.length).toBeGreaterThan(500);
  expect(released.filter((line) => !present.has(line))).toEqual([]);
});
