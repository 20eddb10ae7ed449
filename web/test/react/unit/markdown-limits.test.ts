import { expect, test } from "vitest";
import { isTooComplex } from "../../../react/src/message/markdown-limits.js";

/** A table whose rows have one cell each, which the parser fills up. */
const table = (columns: number, rows: number) =>
  `${"a|".repeat(columns)}\n${"-|".repeat(columns)}\n${"a\n".repeat(rows)}`;

test.each([
  ["short rows", table(40, 420)],
  ["several tables", `${table(40, 20)}\n`.repeat(5)],
  ["a quoted table", table(40, 100).replace(/^/gm, "> ")],
  ["a table in a list", `- x\n\n${table(40, 100).replace(/^/gm, "  ")}`],
  ["aligned columns", table(40, 100).replaceAll("-", " :--: ")],
  ["carriage returns", table(40, 100).replaceAll("\n", "\r")],
])("the cells of tables are bounded: %s", (_, text) => {
  expect(isTooComplex(text)).toBe(true);
});

test("ordinary tables, and the prose after them, are parsed", () => {
  const row = (cell: string) => `|${` ${cell} |`.repeat(8)}\n`;
  const text = `${row("a")}${row("---")}${row("b").repeat(60)}\n${"Some words.\n".repeat(500)}`;
  expect(isTooComplex(text)).toBe(false);
});
