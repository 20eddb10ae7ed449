import { Deferred } from "./pause.js";

export const gatherMillis = 500;
/** How many writes after a quiet time start at once. */
const burst = 4;

/** Starts the first few writes at once. While more follow, it does only the newest for each key, twice a second. */
export class GatheredWrites {
  readonly #waiting = new Map<string, () => Promise<unknown>>();
  #written: Promise<unknown> = Promise.resolve();
  #flushed?: Deferred<undefined>;
  #count = 0;
  #timer?: ReturnType<typeof setTimeout>;

  /** The write must not fail. */
  add(key: string, write: () => Promise<unknown>): void {
    this.#waiting.set(key, write);
    if (this.#count++ === 0) this.#schedule();
    if (this.#count <= burst) void this.flush();
  }

  /** Starts the waiting writes before it returns, and waits for all writes. */
  flush(): Promise<unknown> {
    const writes = [...this.#waiting.values()];
    this.#waiting.clear();
    this.#flushed?.resolve(undefined);
    this.#flushed = undefined;
    const all = [this.#written, ...writes.map((write) => write())];
    return (this.#written = Promise.all(all).then(() => {}));
  }

  /** Waits for all writes without starting any. It never resolves if `close` drops them. */
  async written(): Promise<unknown> {
    if (this.#waiting.size > 0)
      await (this.#flushed ??= new Deferred()).promise;
    return this.#written;
  }

  /** Drops the waiting writes. */
  close(): void {
    this.#waiting.clear();
    clearTimeout(this.#timer);
  }

  #schedule(): void {
    this.#timer = setTimeout(() => {
      if (this.#waiting.size === 0) this.#count = 0;
      else void this.flush().then(() => this.#schedule());
    }, gatherMillis);
  }
}
