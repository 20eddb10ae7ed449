import { copy } from "./copy.js";
import type { Store, Tables } from "./store.js";

const tables: (keyof Tables)[] = ["chats", "timelines", "unsent"];

/** A store in the browser's IndexedDB. Several tabs may share it. */
export class IndexedDBStore implements Store {
  #database?: Promise<IDBDatabase>;

  /** @param name Names the database: give each app and user their own. */
  constructor(private readonly name: string) {}

  get<T extends keyof Tables>(
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined> {
    return this.#run(
      table,
      "readonly",
      (rows) => rows.get(key) as IDBRequest<Tables[T] | undefined>,
    );
  }

  all<T extends keyof Tables>(table: T): Promise<Tables[T][]> {
    return this.#run(
      table,
      "readonly",
      (rows) => rows.getAll() as IDBRequest<Tables[T][]>,
    );
  }

  async put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void> {
    await this.#run(table, "readwrite", (rows) => rows.put(copy(record), key));
  }

  async delete(table: keyof Tables, key: string): Promise<void> {
    await this.#run(table, "readwrite", (rows) => rows.delete(key));
  }

  async clear(): Promise<void> {
    await Promise.all(
      tables.map((table) =>
        this.#run(table, "readwrite", (rows) => rows.clear()),
      ),
    );
  }

  /** Runs one request, and resolves when its transaction is committed. */
  async #run<R>(
    table: keyof Tables,
    mode: IDBTransactionMode,
    ask: (rows: IDBObjectStore) => IDBRequest<R>,
  ): Promise<R> {
    const transaction = (await (this.#database ??= this.#open())).transaction(
      table,
      mode,
    );
    const request = ask(transaction.objectStore(table));
    return new Promise((resolve, reject) => {
      transaction.oncomplete = () => resolve(request.result);
      transaction.onabort = () =>
        reject(transaction.error ?? new Error("the transaction was aborted"));
    });
  }

  #open(): Promise<IDBDatabase> {
    return new Promise((resolve, reject) => {
      const request = indexedDB.open(this.name, 1);
      request.onupgradeneeded = () => {
        for (const table of tables) request.result.createObjectStore(table);
      };
      request.onerror = () => {
        this.#database = undefined; // the next call tries again
        reject(request.error ?? new Error(`open the database ${this.name}`));
      };
      request.onsuccess = () => {
        const database = request.result;
        // Another tab deletes the database, or the browser has closed it: the next call opens it anew.
        database.onversionchange = database.onclose = () => {
          database.close();
          this.#database = undefined;
        };
        resolve(database);
      };
    });
  }
}
