import { useEffect, useRef, type ReactNode } from "react";
import { Virtualizer, type VirtualizerHandle } from "virtua";
import { useStrings } from "./config.js";
import { errorText } from "./error-text.js";
import { moveFocus } from "./keyboard.js";

interface PagedListProps<T> {
  label: string;
  items: readonly T[];
  loading: boolean;
  more: boolean;
  error?: Error;
  loadMore: () => void;
  /** Shown when there are no items. */
  empty?: string;
  keyOf: (item: T) => string;
  children: (item: T) => ReactNode;
}

const preloadPixels = 400;

/** A virtualised list that loads its next page when the user nears the end. */
export function PagedList<T>({
  label,
  items,
  loading,
  more,
  error,
  loadMore,
  empty,
  keyOf,
  children,
}: PagedListProps<T>): ReactNode {
  const strings = useStrings();
  const list = useRef<VirtualizerHandle>(null);
  const requestedFor = useRef<readonly T[]>(null);
  const loadNearEnd = () => {
    const {
      scrollSize = 0,
      scrollOffset = 0,
      viewportSize = 0,
    } = list.current ?? {};
    if (
      !more ||
      loading ||
      !viewportSize ||
      requestedFor.current === items ||
      scrollSize - scrollOffset - viewportSize > preloadPixels
    )
      return;
    requestedFor.current = items;
    loadMore();
  };
  useEffect(loadNearEnd);
  return (
    <div
      className="qr-list"
      role="group"
      aria-label={label}
      tabIndex={0}
      onKeyDown={(event) => moveFocus(event, "button")}
    >
      <Virtualizer
        ref={list}
        as="ul"
        item="li"
        data={items}
        onScroll={loadNearEnd}
        onResize={loadNearEnd}
      >
        {(item) => <div key={keyOf(item)}>{children(item)}</div>}
      </Virtualizer>
      <p className="qr-hint" role="status">
        {error
          ? errorText(error, strings)
          : items.length === 0 && (loading ? strings.loading : empty)}
      </p>
    </div>
  );
}
