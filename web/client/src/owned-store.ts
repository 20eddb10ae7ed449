import { withTimeout } from "./abort.js";
import type { Client } from "./client.js";
import { QuorateError } from "./errors.js";
import { makingRoom, readIndex } from "./eviction.js";
import type { Identity } from "./identity.js";
import { internalsOf } from "./internals.js";
import { abortable, sleep } from "./pause.js";
import { perStore } from "./per-client.js";
import type { Owned, RecordChange, Store, Tables } from "./store.js";

/** How long a client without a `user` waits for a token, before it takes the store's owner for its user. */
const tokenWaitMillis = 1000;
/** A locked store is tried for three seconds, since its client may be closing. */
const lockTries = 30;
const lockPauseMillis = 100;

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
  #eager: boolean;
  #locked = false;
  private readonly identity: Identity;
  /** The unsent messages that are being written without an owner. */
  readonly #ownerless = new Set<string>();
  /** The latest write of each key that is under way. */
  readonly #writing = new Map<string, unknown>();

  constructor(
    private readonly store: Store,
    private readonly client: Client,
  ) {
    this.identity = internalsOf(client).identity;
    this.#eager = this.#lock();
  }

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
    const put = () =>
      store.put(table, key, { ...record, owner: identity.owner });
    const isCache = table === "timelines" || key === "list" || key === "clock";
    const write = isCache ? put : () => this.#makingRoom(key, put);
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
    this.#writing.delete(key);
    return this.#run(table, () => this.store.delete(table, key));
  }

  clear(): Promise<void> {
    return this.store.clear();
  }

  async timelineIndex(): Promise<Tables["timelines"][]> {
    return this.#own(await this.#run("timelines", () => readIndex(this.store)));
  }

  updateRecord(key: string, change: RecordChange): Promise<void> {
    const { store, identity } = this;
    const owned: RecordChange = (old) => {
      const record = change(
        old?.owner && !identity.is(old.owner) ? undefined : old,
      );
      return record && { ...record, owner: identity.owner };
    };
    return this.#run("chats", () =>
      makingRoom(store, async () => {
        if (store.updateRecord) return store.updateRecord(key, owned);
        const record = owned(await store.get("chats", key));
        if (record) await store.put("chats", key, record);
      }),
    );
  }

  freeBytes(): number {
    return this.store.freeBytes?.() ?? Infinity;
  }

  /** A write that is repeated in a full store must not overtake a later one, or a delete. */
  async #makingRoom(key: string, put: () => Promise<void>): Promise<void> {
    const isLatest = () => this.#writing.get(key) === put;
    this.#writing.set(key, put);
    try {
      await makingRoom(this.store, async () => isLatest() && put());
    } finally {
      if (isLatest()) this.#writing.delete(key);
    }
  }

  /** Reports whether the client may use the store. */
  #lock(): boolean {
    const { store, client } = this;
    if (!this.#locked && (this.#locked = store.tryLock?.() ?? true)) {
      const unlock = () => store.tryLock && store.unlock?.();
      if (client.error) unlock();
      else client.on("ended", unlock);
    }
    return this.#locked;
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
    for (let tries = 0; !this.#lock(); tries++) {
      if (tries === lockTries)
        this.identity.fail(
          new QuorateError(
            "conflict",
            "another client uses the store: close it first",
            "store.lock",
          ),
        );
      await sleep(lockPauseMillis);
    }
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
      store.all("unsent"),
      store.get("chats", "actions"),
      store.timelineIndex?.(),
    ]);
    const owners = ownersOf([...records.flat(), ...found]);
    const isOwner = () => owners.some((owner) => identity.is(owner));
    if (!isOwner())
      owners.unshift(...ownersOf([await store.get("chats", "list")]));
    if (!isOwner())
      identity.checkStore(
        owners.concat(ownersOf(records[2] ?? (await store.all("timelines")))),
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

/** Returns a client's access to a store, which marks each record with its user and reads no other user's. Views use a store only through it. */
export const ownedStore = /* @__PURE__ */ perStore(
  (client, store): Store => new OwnedStore(store, client),
);
