// The kit merges its texts and icons from several files, where a later key would silently replace an earlier one.
import { readFileSync, readdirSync } from "node:fs";
import { expect, test } from "vitest";
import { errorText } from "../../../react/src/error-text.js";
import { en } from "../../../react/src/locales/en.js";
import { withDefaults } from "../../../react/src/locales/translation.js";

const source = new URL("../../../react/src/", import.meta.url);
const files = readdirSync(source, { recursive: true, encoding: "utf8" });

/** Returns the keys of the top-level objects whose names match, in the files that match. */
function keysOf(file: RegExp, name: string): string[] {
  const objects = new RegExp(
    `const (?:${name})\\b.* = \\{\\n([^]*?)\\n\\}`,
    "g",
  );
  return files
    .filter((path) => file.test(path))
    .flatMap((path) => [
      ...readFileSync(new URL(path, source), "utf8").matchAll(objects),
    ])
    .flatMap(([, body]) => body!.match(/(?<=^ {2})\w+(?=[:,(])/gm) ?? []);
}

test.each([
  ["English text", /^locales.\w+\.ts$/, "\\w+En|en|required"],
  ["Chinese text", /^locales.\w+\.ts$/, "\\w+Zh|zh"],
  ["icon", /\bicons?\.tsx?$/, "\\w+Icons|iconPaths"],
])("each %s is defined once", (kind, file, name) => {
  const keys = keysOf(file, name);
  expect(keys.filter((key, index) => keys.indexOf(key) < index)).toEqual([]);
  if (kind === "icon")
    expect(keys).toEqual(expect.arrayContaining(["hangUp", "trash"]));
  else expect(keys.sort()).toEqual(Object.keys(en).sort());
});

test("an older translation still labels the search field", () => {
  const french = withDefaults({ search: "Rechercher", draft: undefined }, en);
  expect([french.searchEverything, french.draft]).toEqual([
    "Rechercher",
    "Draft",
  ]);
  const own = withDefaults({ search: "a", searchEverything: "b" }, en);
  expect(own.searchEverything).toBe("b");
});

test("an older translation still describes a ban", () => {
  const ban = { reason: "", untilMillis: 0 };
  expect(errorText({ ban }, { ...en, accountBanned: undefined })).toBe(
    "Your account is banned.",
  );
});
