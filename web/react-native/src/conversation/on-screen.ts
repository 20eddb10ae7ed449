import { useStable, type Row } from "@quorate/react/internal";
import type { FlashListRef } from "@shopify/flash-list";
import { useEffect, useRef, useState, type RefObject } from "react";

/** Long enough for a new list to have scrolled to its start. */
const lookMillis = 200;

/**
 * Follows the rows that are on screen. Call `look` after each scroll and layout of the list whose key is `key`.
 * The list's `onViewableItemsChanged` reports changed indices, and so misses other rows at the same ones.
 */
export function useOnScreen(
  list: RefObject<FlashListRef<Row> | null>,
  rows: readonly Row[],
  key: string,
): { onScreen: readonly Row[]; look: () => void } {
  const [onScreen, setOnScreen] = useState<readonly Row[]>([]);
  const waiting = useRef<{ key: string; timer: ReturnType<typeof setTimeout> }>(
    undefined,
  );
  const update = useStable((laidOut: string) => {
    waiting.current = undefined;
    if (laidOut !== key || !list.current?.getLayout(0)) return;
    const { startIndex, endIndex } = list.current.computeVisibleIndices();
    const now = rows.slice(Math.max(startIndex, 0), endIndex + 1);
    if (
      now.length !== onScreen.length ||
      now.some((row, i) => row !== onScreen[i])
    )
      setOnScreen(now);
  });
  useEffect(
    () => () => {
      clearTimeout(waiting.current?.timer);
      waiting.current = undefined;
    },
    [],
  );
  const look = () => {
    if (waiting.current?.key === key) return;
    clearTimeout(waiting.current?.timer);
    waiting.current = { key, timer: setTimeout(() => update(key), lookMillis) };
  };
  return { onScreen, look };
}
