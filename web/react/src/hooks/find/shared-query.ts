import { useCallback, useSyncExternalStore } from "react";
import { Cell } from "../cell.js";
import { useSession } from "../provider.js";
import type { Session } from "../session.js";
import { Throttle } from "../throttle.js";

/** The latest result of a query. A failed read keeps the value before it. */
export interface QueryState<T> {
  value?: T;
  error?: Error;
}

/** What a query gets when it starts. */
export interface QueryScope {
  session: Session;
  /** Reads again soon. */
  reload: () => void;
  /** Aborts when nothing shows the query any more. */
  signal: AbortSignal;
  /** Takes the function that ends a subscription, and calls it then. */
  keep: (stop: () => void) => void;
}

/** Starts to listen for changes, and returns the function that reads the value. */
export type Query<T> = (scope: QueryScope, id: string) => () => Promise<T>;

const reloadMillis = 400;
/** A query outlives its last listener, so that a part that is mounted again shows it at once. */
const lingerMillis = 2000;
const pending: QueryState<never> = {};

class Running<T> extends Cell<QueryState<T>> {
  listeners = 0;
  linger?: ReturnType<typeof setTimeout>;
  readonly #closed = new AbortController();
  readonly #throttle = new Throttle(() => void this.#load(), reloadMillis);
  readonly #read: () => Promise<T>;
  #reading = false;
  #outdated = false;

  constructor(query: Query<T>, session: Session, id: string) {
    super(pending);
    const { signal } = this.#closed;
    const reload = this.#throttle.request;
    const keep = (stop: () => void) => signal.addEventListener("abort", stop);
    keep(session.client.on("connected", () => this.get().error && reload()));
    this.#read = query({ session, reload, signal, keep }, id);
    reload();
  }

  close(): void {
    this.#throttle.cancel();
    this.#closed.abort();
  }

  async #load(): Promise<void> {
    this.#outdated = this.#reading;
    if (this.#reading || this.#closed.signal.aborted) return;
    this.#reading = true;
    try {
      this.set({ value: await this.#read() });
    } catch (error) {
      this.set({ ...this.get(), error: error as Error });
    }
    this.#reading = false;
    if (this.#outdated) this.#throttle.request();
  }
}

/** Returns a hook that follows a query. All components that give it the same id share one load. It loads nothing for undefined. */
export function sharedQuery<T>(
  query: Query<T>,
): (id: string | undefined) => QueryState<T> {
  const bySession = new WeakMap<Session, Map<string, Running<T>>>();
  return function useSharedQuery(id) {
    const session = useSession();
    const subscribe = useCallback(
      (listener: () => void) => {
        if (id === undefined) return () => {};
        const all = bySession.get(session) ?? new Map<string, Running<T>>();
        const running = all.get(id) ?? new Running(query, session, id);
        bySession.set(session, all.set(id, running));
        running.listeners++;
        clearTimeout(running.linger);
        const stop = running.subscribe(listener);
        return () => {
          stop();
          if (--running.listeners > 0) return;
          running.linger = setTimeout(() => {
            running.close();
            all.delete(id);
          }, lingerMillis);
        };
      },
      [session, id],
    );
    return useSyncExternalStore(
      subscribe,
      () => bySession.get(session)?.get(id!)?.get() ?? pending,
    );
  };
}
