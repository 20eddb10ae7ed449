import { copy } from "./copy.js";
import { asError } from "./errors.js";
import {
  PagedRecords,
  storedSize,
  type Row,
  type Rows,
} from "./paged-records.js";
import { decodeRecord, encodeRecord } from "./record-text.js";
import type { RecordChange, Store, Tables } from "./store.js";

/** Strings by key, as in React Native's AsyncStorage. Methods may be synchronous. Writing one key must be atomic. */
export interface KeyValueStorage {
  getItem(
    key: string,
  ): Promise<string | null | undefined> | string | null | undefined;
  setItem(key: string, value: string): unknown;
  removeItem(key: string): unknown;
  getAllKeys(): Promise<readonly string[]> | readonly string[];
}

/** The last operation on each storage. Operations take turns, since a storage may reorder concurrent calls. */
const lastOperation = /* @__PURE__ */ new WeakMap<
  KeyValueStorage,
  Promise<unknown>
>();

/** The prefixes of the exclusive stores that a client has claimed. */
const locked = /* @__PURE__ */ new Set<string>();

/**
 * A store on top of AsyncStorage, MMKV or the like. One key commits each record, so a crash between
 * two writes damages nothing. An interrupted `clear` is completed before the next operation.
 */
export class KeyValueStore implements Store {
  /** Begins every key. As a key of its own, it marks a `clear` in progress. */
  readonly #prefix: string;
  readonly #onDamaged: (error: Error) => void;
  readonly #maxValueBytes: number;
  readonly #records = new PagedRecords();
  readonly #rows: Rows = {
    get: (table, key) => this.#read(this.#key(table, key)),
    put: (table, key, row) =>
      this.storage.setItem(this.#key(table, key), encodeRecord(row)),
    delete: (table, key) => this.storage.removeItem(this.#key(table, key)),
    keys: async (table) => {
      const prefix = this.#key(table, "");
      return (await this.#keysFrom(prefix)).map((key) =>
        key.slice(prefix.length),
      );
    },
  };
  readonly #exclusive: boolean;
  #mayBeClearing = true;

  /**
   * @param storage Stores with one name must get the same object, on which they take turns. Two processes cannot share a store.
   * @param name Give each app and user their own. Other keys of the storage are left alone.
   * @param options `onDamaged` is told of a record that cannot be decoded, which then counts as missing. Default: `console.warn`.
   * Cached messages and chats are cut to `maxValueBytes`. Default: 1,800,000, since Android cannot read a row above 2 MB.
   * With `exclusive`, a second client of this program on a store of that name ends with `conflict`. By default they share it.
   */
  constructor(
    private readonly storage: KeyValueStorage,
    name: string,
    options: {
      onDamaged?: (error: Error) => void;
      maxValueBytes?: number;
      exclusive?: boolean;
    } = {},
  ) {
    this.#prefix = `quorate/${encodeURIComponent(name)}/`;
    this.#onDamaged = options.onDamaged ?? ((error) => console.warn(error));
    this.#maxValueBytes = options.maxValueBytes ?? 1_800_000;
    this.#exclusive = options.exclusive ?? false;
  }

  get<T extends keyof Tables>(
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined> {
    return this.#run(() => this.#records.get(this.#rows, table, key));
  }

  all<T extends keyof Tables>(table: T): Promise<Tables[T][]> {
    return this.#run(() => this.#records.all(this.#rows, table));
  }

  async put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void> {
    const fitting = cutToFit(record, this.#maxValueBytes);
    await this.#run(() => this.#records.put(this.#rows, table, key, fitting));
  }

  delete(table: keyof Tables, key: string): Promise<void> {
    return this.#run(() => this.#records.delete(this.#rows, table, key));
  }

  timelineIndex(): Promise<Tables["timelines"][]> {
    return this.#run(() => this.#records.index(this.#rows));
  }

  updateRecord(key: string, change: RecordChange): Promise<void> {
    return this.#run(() => this.#records.update(this.#rows, key, change));
  }

  tryLock(): boolean {
    if (locked.has(this.#prefix)) return false;
    if (this.#exclusive) locked.add(this.#prefix);
    return true;
  }

  unlock(): void {
    if (this.#exclusive) locked.delete(this.#prefix);
  }

  clear(): Promise<void> {
    return this.#run(async () => {
      this.#mayBeClearing = true;
      try {
        await this.storage.setItem(this.#prefix, "clearing");
      } catch {
        // A full storage has no room for the mark, and must be cleared all the same.
      }
      await this.#removeAll();
    });
  }

  #key(table: keyof Tables, key: string): string {
    return `${this.#prefix}${table}/${key}`;
  }

  async #keysFrom(prefix: string): Promise<string[]> {
    return (await this.storage.getAllKeys())
      .filter((key) => key.startsWith(prefix))
      .sort();
  }

  async #removeAll(): Promise<void> {
    // The mark sorts first, so it goes last.
    for (const key of (await this.#keysFrom(this.#prefix)).reverse())
      await this.storage.removeItem(key);
  }

  async #read(key: string): Promise<Row | undefined> {
    const text = await this.storage.getItem(key);
    if (typeof text !== "string") return undefined;
    try {
      return decodeRecord(text) as Row;
    } catch (error) {
      this.#onDamaged(
        new Error(`decode the record ${key}: ${asError(error).message}`),
      );
      return undefined;
    }
  }

  #run<R>(operation: () => R | Promise<R>): Promise<R> {
    const { storage } = this;
    const run = async () => {
      if (this.#mayBeClearing && (await storage.getItem(this.#prefix)))
        await this.#removeAll();
      this.#mayBeClearing = false;
      return operation();
    };
    const done = Promise.resolve(lastOperation.get(storage)).then(run, run);
    lastOperation.set(storage, done);
    return done;
  }
}

/** Copies a record. Of cached messages or chats that are too large, it keeps the newer ones. */
function cutToFit(record: Tables[keyof Tables], maxBytes: number): object {
  const { messages, chats } = record as Row;
  let items = messages ?? chats ?? [];
  let cut = {};
  while (items.length > 1 && storedSize(items) > maxBytes) {
    const half = items.length >> 1;
    items = messages ? items.slice(half) : items.slice(0, half);
    cut = { [messages ? "messages" : "chats"]: items, more: true };
  }
  return copy({ ...record, ...cut });
}
