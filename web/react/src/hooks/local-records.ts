import { ownedStore, type Client, type Store } from "@quorate/client";
import { Cell } from "./cell.js";

/**
 * What the kit keeps on this device, such as drafts. The records are in the table "chats", because
 * apps' own stores have no other. They name their owner, and `Store.clear` deletes them.
 */
export class LocalRecords {
  readonly #store: Store;
  /** The records that `useStored` has read or written. */
  readonly shown = new Cell<ReadonlyMap<string, unknown>>(new Map());

  /** Nothing is written after `isClosed`, when the app may have cleared the store. */
  constructor(
    client: Client,
    store: Store,
    private readonly isClosed: () => boolean,
  ) {
    this.#store = ownedStore(client, store);
  }

  async get<T>(key: string): Promise<T | undefined> {
    const record = await this.#store.get("chats", `kit ${key}`);
    return record?.kit as T | undefined;
  }

  /** Stores plain data, or deletes the record for undefined. */
  async set(key: string, kit: unknown): Promise<void> {
    if (this.isClosed()) return;
    await (kit === undefined
      ? this.#store.delete("chats", `kit ${key}`)
      : this.#store.put("chats", `kit ${key}`, { chats: [], kit }));
  }
}
