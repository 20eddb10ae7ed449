import type { Message, Unsent } from "@quorate/client";

/** A row of the message list. */
export type Row = Message | Unsent;

export const isUnsent = (row: Row): row is Unsent => "draft" in row;
export const keyOf = (row: Row): string =>
  isUnsent(row) ? row.clientId : row.id;
export const millisOf = (row: Row): number =>
  isUnsent(row) ? row.millis : Number(row.timestampMillis);

/** Returns the index of the first row at or after a sequence number. Unsent rows come after all others. */
export function indexAt(rows: readonly Row[], seq: bigint): number {
  let [low, high] = [0, rows.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    const row = rows[middle]!;
    if (isUnsent(row) || row.seq >= seq) high = middle;
    else low = middle + 1;
  }
  return low;
}

/** Like `indexAt`, but it skips the user's own messages, which are never unread. */
export function unreadIndexAt(
  rows: readonly Row[],
  seq: bigint,
  user: string,
): number {
  let index = indexAt(rows, seq);
  const isOwn = (row?: Row) => row && !isUnsent(row) && row.from === user;
  while (isOwn(rows[index])) index++;
  return index;
}

/** Returns the loaded message with a sequence number. */
export function messageAt(
  rows: readonly Row[],
  seq: bigint | undefined,
): Message | undefined {
  const row = seq === undefined ? undefined : rows[indexAt(rows, seq)];
  return row && !isUnsent(row) && row.seq === seq ? row : undefined;
}

/** Returns the loaded message that a row answers. */
export function quotedBy(row: Row, rows: readonly Row[]): Message | undefined {
  if (!isUnsent(row)) return messageAt(rows, row.reply?.seq);
  const { replyTo } = row.draft;
  return replyTo
    ? rows.findLast(
        (one): one is Message => !isUnsent(one) && one.id === replyTo,
      )
    : undefined;
}

/** What the virtualiser is given. */
export interface Stage {
  rows: readonly Row[];
  /** Whether the rows differ from the previous ones only above the viewport. */
  shift: boolean;
}

/** How many rows from the top of the viewport are tried as the anchor. */
const maxAnchors = 50;

/**
 * Returns the next step from the shown rows to the wanted ones. The virtualiser keeps its position
 * either from the start or from the end, so a change on both sides of the viewport takes two steps.
 * `top` is the index of the first visible row.
 */
export function nextStage(
  shown: readonly Row[],
  wanted: readonly Row[],
  top: number,
): Stage {
  for (let from = top; from < top + maxAnchors; from++) {
    const anchor = shown[from];
    if (!anchor || isUnsent(anchor)) break;
    if (!messageAt(wanted, anchor.seq)) continue;
    const to = indexAt(wanted, anchor.seq);
    if (to === from) break;
    const sameBelow = wanted.length - to === shown.length - from;
    return {
      rows: sameBelow ? wanted : wanted.slice(0, to).concat(shown.slice(from)),
      shift: true,
    };
  }
  return { rows: wanted, shift: false };
}
