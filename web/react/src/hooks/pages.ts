import { useCallback, useSyncExternalStore } from "react";
import { Cell } from "./cell.js";
import { subscribeToNothing, useResource } from "./resource.js";

interface State<T> {
  items: readonly T[];
  loading: boolean;
  /** Whether `loadMore` has anything to load. */
  more: boolean;
  error?: Error;
}

/** A list that is loaded page by page. */
export interface Pages<T> extends State<T> {
  loadMore: () => void;
  /** Reads the loaded items again. Calls within a short time cause one read. */
  reload: () => void;
}

type ReadPage<T> = (
  after: string,
  signal: AbortSignal,
) => Promise<{ items: T[]; next: string }>;

const reloadMillis = 300;
const initial: State<never> = { items: [], loading: true, more: false };

class Pager<T> extends Cell<State<T>> {
  #next = "";
  #request?: AbortController;
  #timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly read: ReadPage<T>,
    delayMillis: number,
  ) {
    super(initial);
    this.reload(delayMillis);
  }

  reload(delayMillis: number): void {
    this.#timer ??= setTimeout(() => {
      this.#timer = undefined;
      void this.#load([], "", this.get().items.length || 1);
    }, delayMillis);
  }

  loadMore(): void {
    const { items, loading, more } = this.get();
    if (more && !loading)
      void this.#load([...items], this.#next, items.length + 1);
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#request?.abort();
  }

  /** Reads until there are `wanted` items. A page may be empty although more follow. */
  async #load(items: T[], after: string, wanted: number): Promise<void> {
    this.#request?.abort();
    const { signal } = (this.#request = new AbortController());
    this.set({ ...this.get(), loading: true });
    try {
      do {
        const page = await this.read(after, signal);
        if (signal.aborted) return;
        items.push(...page.items);
        after = page.next;
      } while (after && items.length < wanted);
      this.#next = after;
      this.set({ items, loading: false, more: after !== "" });
    } catch (error) {
      if (!signal.aborted)
        this.set({ ...this.get(), loading: false, error: error as Error });
    }
  }
}

/** Pages through a query. It starts over when `read` changes, after a delay. */
export function usePages<T>(read: ReadPage<T>, delayMillis = 0): Pages<T> {
  const pager = useResource(
    useCallback(() => new Pager(read, delayMillis), [read, delayMillis]),
  );
  return {
    ...useSyncExternalStore(
      pager?.subscribe ?? subscribeToNothing,
      () => pager?.get() ?? initial,
    ),
    loadMore: useCallback(() => pager?.loadMore(), [pager]),
    reload: useCallback(() => pager?.reload(reloadMillis), [pager]),
  };
}
