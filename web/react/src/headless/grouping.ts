import { dayOf } from "../formats.js";
import type { Notice } from "../hooks/actions/notice.js";
import { isUnsent, millisOf, type Row } from "../message-list/rows.js";

/** Messages of one sender within this time form a group. */
const groupMillis = 5 * 60_000;

/** How a row relates to the one above it. */
export interface Grouping {
  /** It needs the date above it. */
  newDay: boolean;
  /** It closely follows a message of the same sender, and needs no name. */
  continued: boolean;
}

/** Returns how a row relates to the one above it. `before` are the notices between them. */
export function groupingOf(
  row: Row,
  {
    user,
    previous,
    before,
    firstUnread,
  }: {
    user: string;
    previous?: Row;
    before?: readonly Notice[];
    firstUnread?: boolean;
  },
): Grouping {
  const author = (one: Row) => (isUnsent(one) ? user : one.from);
  const above = before?.at(-1)?.millis ?? (previous && millisOf(previous));
  const newDay = above === undefined || dayOf(above) !== dayOf(millisOf(row));
  const continued =
    !!previous &&
    !before &&
    !newDay &&
    !firstUnread &&
    author(previous) === author(row) &&
    millisOf(row) - millisOf(previous) < groupMillis;
  return { newDay, continued };
}
