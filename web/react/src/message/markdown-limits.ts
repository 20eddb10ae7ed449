const maxLines = 3000;
const maxListItems = 1200;
const maxColumns = 40;
/** Of all tables together. */
const maxCells = 3000;
/** For a single block. The squares of several blocks add up. */
const maxMarkers = 1200;

const marker = /[*~[\]<|`\n]|\b_|_\b|__/g;
const nesting = /^(?:[ \t]*(?:>|[-+*](?=\s)|\d+[.)](?=\s)))+/gm;
const maxNestingLength = 60;
const maxWordLength = 2000;

const count = (text: string, pattern: RegExp) =>
  text.match(pattern)?.length ?? 0;

/** An upper bound: a table ends at a blank line at the latest, and its short rows are filled with empty cells. */
function countCells(lines: string[]): number {
  let cells = 0;
  let columns = 0;
  for (const line of lines) {
    if (/^[ \t]*$/.test(line)) columns = 0;
    else if (/^[\s>|:-]+$/.test(line))
      columns = Math.max(columns, count(line, /-+/g));
    cells += columns;
  }
  return cells;
}

/**
 * Reports whether parsing a text could freeze the page: the parser's time grows with the square of the
 * markers in a block, and of the nesting depth. Anyone can send Markdown, so such a text is shown as it is.
 */
export function isTooComplex(text: string): boolean {
  const lines = text.split(/\r\n?|\n/);
  const blocks = lines.join("\n").split(/\n[ \t]*\n/);
  const prefixes = text.match(nesting) ?? [];
  return (
    lines.length > maxLines ||
    lines.some((line) => count(line, /\|/g) > maxColumns + 1) ||
    countCells(lines) > maxCells ||
    prefixes.some(({ length }) => length > maxNestingLength) ||
    count(prefixes.join(""), /[>*+.)-]/g) > maxListItems ||
    text.split(/[^!-~]+/).some(({ length }) => length > maxWordLength) ||
    blocks.reduce((sum, block) => sum + count(block, marker) ** 2, 0) >
      maxMarkers ** 2
  );
}
