import { asError } from "./errors.js";
import { decodeRecord, encodeRecord } from "./record-text.js";
import type { Store, Tables } from "./store.js";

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

/**
 * A store on top of AsyncStorage, MMKV or the like. Each record is one key and there is no index,
 * so a crash between two writes damages nothing. An interrupted `clear` is completed before the next operation.
 */
export class KeyValueStore implements Store {
  /** Begins every key. As a key of its own, it marks a `clear` in progress. */
  readonly #prefix: string;
  readonly #onDamaged: (error: Error) => void;
  readonly #maxCacheLength: number;
  #mayBeClearing = true;

  /**
   * @param name Give each app and user their own. Other keys of the storage are left alone.
   * @param options `onDamaged` is told of a record that cannot be decoded, which then counts as missing. Default: `console.warn`.
   * Cached messages and chats are cut to `maxValueBytes`. Default: 1,800,000, since Android cannot read a row above 2 MB.
   */
  constructor(
    private readonly storage: KeyValueStorage,
    name: string,
    options: {
      onDamaged?: (error: Error) => void;
      maxValueBytes?: number;
    } = {},
  ) {
    this.#prefix = `quorate/${encodeURIComponent(name)}/`;
    this.#onDamaged = options.onDamaged ?? ((error) => console.warn(error));
    this.#maxCacheLength = (options.maxValueBytes ?? 1_800_000) / 3; // a character takes up to three bytes
  }

  get<T extends keyof Tables>(
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined> {
    return this.#run(() => this.#read<T>(this.#key(table, key)));
  }

  all<T extends keyof Tables>(table: T): Promise<Tables[T][]> {
    return this.#run(async () => {
      const records: Tables[T][] = [];
      for (const key of await this.#keysFrom(this.#key(table, ""))) {
        const record = await this.#read<T>(key);
        if (record) records.push(record);
      }
      return records;
    });
  }

  async put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void> {
    const text = encodeToFit(record, this.#maxCacheLength);
    await this.#run(() => this.storage.setItem(this.#key(table, key), text));
  }

  async delete(table: keyof Tables, key: string): Promise<void> {
    await this.#run(() => this.storage.removeItem(this.#key(table, key)));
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

  async #read<T extends keyof Tables>(
    key: string,
  ): Promise<Tables[T] | undefined> {
    const text = await this.storage.getItem(key);
    if (typeof text !== "string") return undefined;
    try {
      return decodeRecord(text) as Tables[T];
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

/** Encodes a record. Of cached messages or chats that are too large for one value, it keeps the newer ones. */
function encodeToFit(record: Tables[keyof Tables], maxLength: number): string {
  const text = encodeRecord(record);
  if (text.length <= maxLength) return text;
  if ("messages" in record && record.messages.length > 1)
    return encodeToFit(
      {
        ...record,
        messages: record.messages.slice(record.messages.length >> 1),
        more: true,
      },
      maxLength,
    );
  if ("chats" in record && record.chats.length > 1)
    return encodeToFit(
      {
        ...record,
        chats: record.chats.slice(0, record.chats.length >> 1),
      },
      maxLength,
    );
  return text;
}
