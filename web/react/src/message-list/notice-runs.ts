import type { Notice } from "../hooks/actions/notice.js";
import { isUnsent, type Row } from "./rows.js";

type Run = readonly Notice[];

/** A run keeps its identity while the notices do, so that its rows are not rendered again. */
const runsOf = new WeakMap<Run, Map<string, Run>>();

/** Returns the notices between the row at an index and the one before it. Unsent rows come after all notices. */
export function noticesBefore(
  notices: Run,
  rows: readonly Row[],
  index: number,
): Run | undefined {
  if (notices.length === 0) return undefined;
  const count = (row?: Row) =>
    row && !isUnsent(row) ? countBefore(notices, row.offset) : notices.length;
  const from = index === 0 ? 0 : count(rows[index - 1]);
  const to = count(rows[index]);
  if (from >= to) return undefined;
  const runs = runsOf.get(notices) ?? new Map<string, Run>();
  const key = `${from} ${to}`;
  if (!runs.has(key))
    runsOf.set(notices, runs.set(key, notices.slice(from, to)));
  return runs.get(key);
}

function countBefore(notices: Run, offset: bigint): number {
  let [low, high] = [0, notices.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (notices[middle]!.offset < offset) low = middle + 1;
    else high = middle;
  }
  return low;
}
