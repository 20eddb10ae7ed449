import { withTimeout } from "./abort.js";
import type { Client } from "./client.js";
import { identities, type Identity } from "./identity.js";
import { abortable } from "./pause.js";
import { perClient } from "./per-client.js";
import type { Owned, Store, Tables } from "./store.js";

/** How long a client without a `user` waits for a token, before it takes the store's owner for its user. */
const tokenWaitMillis = 1000;

/**
 * A client's access to a store. Each record names its owner, and nobody else reads it. One mark for
 * the whole store would not do: another tab can clear the store and pass it to the next user between
 * any two calls. Records without an owner, as earlier releases wrote them, are open to the store's user.
 */
class OwnedStore implements Store {
  #admission?: Promise<void>;
  #admitted = false;
  #waiting = 0;
  /** Unsent messages overwrite nothing. They do not wait, since a reload or a `clear` could overtake them. */
  #eager = true;
  /** The unsent messages that are being written without an owner. */
  readonly #ownerless = new Set<string>();

  constructor(
    private readonly store: Store,
    private readonly identity: Identity,
  ) {}

  async get<T extends keyof Tables>(
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined> {
    const record = await this.#run(table, () => this.store.get(table, key));
    return record && (await this.#own([record]))[0];
  }

  async all<T extends keyof Tables>(table: T): Promise<Tables[T][]> {
    return this.#own(await this.#run(table, () => this.store.all(table)));
  }

  async put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void> {
    const { store, identity } = this;
    const write = () =>
      store.put(table, key, { ...record, owner: identity.owner });
    if (table !== "unsent") return this.#run(table, write);
    this.#ownerless.delete(key);
    if (identity.owner) return this.#run(table, write);
    this.#ownerless.add(key);
    try {
      await this.#run(table, write);
    } finally {
      // The user may be known by now, and the message may be gone.
      const stored = await store.get(table, key);
      if (this.#ownerless.delete(key) && stored && identity.owner)
        await write();
    }
  }

  delete(table: keyof Tables, key: string): Promise<void> {
    this.#ownerless.delete(key);
    return this.#run(table, () => this.store.delete(table, key));
  }

  clear(): Promise<void> {
    return this.store.clear();
  }

  /** Starts each table's calls in their order, and returns no result before the client is admitted. */
  async #run<R>(table: keyof Tables, call: () => Promise<R>): Promise<R> {
    if (this.#admitted && this.#waiting === 0) return call();
    const admission = (this.#admission ??= this.#admit().catch(
      (error: unknown) => {
        this.#admission = undefined; // a store that has failed may recover
        this.#eager = false;
        throw error;
      },
    ));
    if (table === "unsent" && this.#eager)
      return (await Promise.all([call(), admission]))[0];
    this.#waiting++;
    try {
      await admission;
    } finally {
      this.#waiting--;
    }
    return call();
  }

  async #admit(): Promise<void> {
    if (!this.identity.owner)
      await withTimeout(tokenWaitMillis, (signal) =>
        abortable(this.identity.settled.promise, signal),
      ).catch(() => {});
    await this.#check([]);
    this.#admitted = true;
  }

  /** Ends the client if the store has only other users' records. It does not read the chunks of files. */
  async #check(found: Owned[]): Promise<void> {
    const { store, identity } = this;
    const records = await Promise.all([
      store.get("chats", "list"),
      store.all("unsent"),
    ]);
    const owners = ownersOf([...records.flat(), ...found]);
    if (!owners.some((owner) => identity.is(owner)))
      identity.checkStore(
        owners.concat(ownersOf(await store.all("timelines"))),
      );
  }

  /** Leaves out the records of other users, who find them when they return. */
  async #own<R extends Owned>(records: R[]): Promise<R[]> {
    const isOwn = ({ owner }: R) => !owner || this.identity.is(owner);
    if (!records.every(isOwn)) await this.#check(records);
    return records.filter(isOwn);
  }
}

function ownersOf(records: (Owned | undefined)[]) {
  return records.flatMap((record) => record?.owner ?? []);
}

const byStore = /* @__PURE__ */ perClient(() => new WeakMap<Store, Store>());

/** Returns a client's access to a store, which marks each record with its user and reads no other user's. Views use a store only through it. */
export function ownedStore(client: Client, store: Store): Store {
  const instances = byStore(client);
  let instance = instances.get(store);
  if (!instance)
    instances.set(
      store,
      (instance = new OwnedStore(store, identities.get(client)!)),
    );
  return instance;
}
