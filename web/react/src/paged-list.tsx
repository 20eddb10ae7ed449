import { useEffect, useRef, type ReactNode } from "react";
import type { VirtualizerHandle } from "virtua";
import { useStrings } from "./config.js";
import { errorText } from "./error-text.js";
import { Guard } from "./guard.js";
import { moveFocus } from "./keyboard.js";
import { VirtualList } from "./virtual-list.js";

interface PagedListProps<T> {
  label: string;
  items: readonly T[];
  loading?: boolean;
  more?: boolean;
  error?: Error;
  loadMore?: () => void;
  /** With it, an error comes with a button to try again. */
  reload?: () => void;
  /** Shown when there are no items. */
  empty?: string;
  /** Shown below the items. */
  note?: string;
  /** The index of an item to scroll into view, whenever it changes. */
  reveal?: number;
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
  reload,
  empty,
  note,
  reveal = -1,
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
      error ||
      !viewportSize ||
      requestedFor.current === items ||
      scrollSize - scrollOffset - viewportSize > preloadPixels
    )
      return;
    requestedFor.current = items;
    loadMore?.();
  };
  useEffect(loadNearEnd);
  useEffect(() => {
    if (reveal >= 0) list.current?.scrollToIndex(reveal, { align: "nearest" });
  }, [reveal]);
  return (
    <div
      className="qr-list"
      role="group"
      aria-label={label}
      tabIndex={0}
      onKeyDown={(event) =>
        moveFocus(event, "button:enabled:not(.qr-row-menu)")
      }
    >
      <VirtualList
        handle={list}
        as="ul"
        item="li"
        data={items}
        onScroll={loadNearEnd}
        onResize={loadNearEnd}
      >
        {(item) => (
          <div key={keyOf(item)}>
            <Guard version={item}>{children(item)}</Guard>
          </div>
        )}
      </VirtualList>
      <p className="qr-hint" role="status">
        {error
          ? errorText(error, strings)
          : items.length > 0
            ? note
            : loading
              ? strings.loading
              : (note ?? empty)}
      </p>
      {error && reload && (
        <div className="qr-failure">
          <button type="button" className="qr-button" onClick={reload}>
            {strings.retry}
          </button>
        </div>
      )}
    </div>
  );
}
