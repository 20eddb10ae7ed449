import { copy } from "./copy.js";
import type { Store, Tables } from "./store.js";

/** A store that lasts as long as the program. */
export class MemoryStore implements Store {
  readonly #tables: { [T in keyof Tables]: Map<string, Tables[T]> } = {
    chats: new Map(),
    timelines: new Map(),
    unsent: new Map(),
  };

  get<T extends keyof Tables>(
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined> {
    return Promise.resolve(copy(this.#tables[table].get(key)));
  }

  all<T extends keyof Tables>(table: T): Promise<Tables[T][]> {
    const rows = [...this.#tables[table]].sort(([a], [b]) => (a < b ? -1 : 1));
    return Promise.resolve(rows.map(([, record]) => copy(record)));
  }

  put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void> {
    this.#tables[table].set(key, copy(record));
    return Promise.resolve();
  }

  delete(table: keyof Tables, key: string): Promise<void> {
    this.#tables[table].delete(key);
    return Promise.resolve();
  }

  clear(): Promise<void> {
    for (const table of Object.values(this.#tables)) table.clear();
    return Promise.resolve();
  }
}
