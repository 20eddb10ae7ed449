import { copy } from "./copy.js";
import { PagedRecords, type Row, type Rows } from "./paged-records.js";
import type { RecordChange, Store, Tables } from "./store.js";

const tables: (keyof Tables)[] = ["chats", "timelines", "unsent"];

/** A store in the browser's IndexedDB. Several tabs may share it. */
export class IndexedDBStore implements Store {
  readonly #records = new PagedRecords();
  #database?: Promise<IDBDatabase>;

  /** @param name Names the database: give each app and user their own. */
  constructor(private readonly name: string) {}

  get<T extends keyof Tables>(
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined> {
    return this.#run((rows) => this.#records.get(rows, table, key), table);
  }

  all<T extends keyof Tables>(table: T): Promise<Tables[T][]> {
    return this.#run((rows) => this.#records.all(rows, table), table);
  }

  put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void> {
    return this.#run(
      (rows) => this.#records.put(rows, table, key, record),
      table,
    );
  }

  delete(table: keyof Tables, key: string): Promise<void> {
    return this.#run((rows) => this.#records.delete(rows, table, key), table);
  }

  clear(): Promise<void> {
    return this.#run((_, transaction) => {
      for (const table of tables) transaction.objectStore(table).clear();
    });
  }

  timelineIndex(): Promise<Tables["timelines"][]> {
    return this.#run((rows) => this.#records.index(rows), "timelines");
  }

  updateRecord(key: string, change: RecordChange): Promise<void> {
    return this.#run(
      (rows) => this.#records.update(rows, key, change),
      "chats",
    );
  }

  /** Runs work in one transaction, and resolves when that is committed. Even a read may delete a damaged record. */
  async #run<R>(
    work: (rows: Rows, transaction: IDBTransaction) => R | Promise<R>,
    table?: keyof Tables,
  ): Promise<R> {
    // An unsent message does not wait for the cache, since the page may be about to close.
    const scope =
      table === "unsent" ? table : table ? ["chats", table] : tables;
    const transaction = (await (this.#database ??= this.#open())).transaction(
      scope,
      "readwrite",
    );
    const of = (table: string) => transaction.objectStore(table);
    const resultOf = <T>(request: IDBRequest) =>
      new Promise<T>(
        (resolve) => (request.onsuccess = () => resolve(request.result as T)),
      );
    const rows: Rows = {
      get: (table, key) => resultOf<Row | undefined>(of(table).get(key)),
      keys: (table) => resultOf(of(table).getAllKeys()),
      put: (table, key, row) => of(table).put(copy(row), key),
      delete: (table, key) => of(table).delete(key),
    };
    const committed = new Promise((resolve, reject) => {
      transaction.oncomplete = resolve;
      transaction.onabort = () =>
        reject(transaction.error ?? new Error("the transaction was aborted"));
    });
    return (await Promise.all([work(rows, transaction), committed]))[0];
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
