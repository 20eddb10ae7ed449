import { catchUp } from "./catch-up.js";
import type { Client } from "./client.js";
import {
  DueTimer,
  isDue,
  nextDue,
  withoutDue,
  withoutDuePreview,
} from "./disappearing.js";
import { readIndex } from "./eviction.js";
import { GatheredWrites, gatherMillis } from "./gathered-writes.js";
import type { Chat, Message } from "./gen/quorate_pb.js";
import { handOverOf } from "./hand-over.js";
import { isAccessLost, readNewest } from "./history.js";
import { internalsOf } from "./internals.js";
import { Live } from "./live.js";
import { ownedStore } from "./owned-store.js";
import { samePage, storedSize } from "./paged-records.js";
import { sleep } from "./pause.js";
import { perClient, perStore } from "./per-client.js";
import type { Store, Tables } from "./store.js";
import { communityOf, filteredHistory } from "./threads.js";

/** How many chats the store keeps, and how many messages of each. It also keeps the rest of the oldest message's page. */
const maxSaved = 200;
const maxTimelines = 500;
/** Generous for a record without its messages or chats. */
const headBytes = 512;
/** How many conversations one `getUnread` may name. */
const checkedAtOnce = 50;
const checkEveryMillis = 5 * 60_000;
/** A smaller change of the device's clock is not stored. */
const minSkewMillis = 60_000;

type Stored = Tables["timelines"];
type List = Tables["chats"];

const previewsOf = ({ chats }: List) => chats.flatMap(({ last }) => last ?? []);

/**
 * Owns the timelines and the chat list in a store, for as long as the client lives. It keeps them within
 * `cacheBytes`, and holds only an index of the timelines in memory.
 *
 * A loaded `Timeline` keeps its own record current. The others catch up from their offsets, so that they have what
 * the list previews, and lose what the cluster has removed: on each connection, when the list reports a change,
 * and every five minutes. Another tab may change the store, so a record is read again before it is changed.
 */
export class Cache extends Live {
  /** Resolves when the index has been read, or that has failed. */
  readonly ready: Promise<unknown>;

  readonly #index = new Map<
    string,
    Pick<Stored, "offset" | "opened" | "due"> & { size: number }
  >();
  /** How many timelines of a conversation are open. */
  readonly #open = new Map<string, number>();
  readonly #unchecked = new Set<string>();
  readonly #moved = new Set<string>();
  readonly #writes = new GatheredWrites();
  readonly #internals = internalsOf(this.client);
  readonly #disappearing = new DueTimer(
    this.client,
    this.signal,
    () => void this.#dropDisappeared(),
  );
  /** The list as it was last read or put. */
  #list?: List;
  #opens = 0;
  #skew = 0;
  #checking = false;

  constructor(
    client: Client,
    private readonly store: Store,
  ) {
    super(client);
    this.ready = this.attempt(this.#readIndex());
    if (client.error) return;
    const checkAll = () => client.node && void this.#check();
    const timer = setInterval(checkAll, checkEveryMillis);
    this.listen("ended", () => {
      clearInterval(timer);
      this.#writes.close(); // the app may clear the store now
      this.close();
    });
    this.listen("connected", checkAll);
    this.listen("chats", ({ gone }) => void this.#check(gone));
    this.#internals.writers.add(() => this.flush());
    checkAll();
  }

  /** Leaves a conversation's record to a timeline, until the returned function is called. */
  claim(conversation: string): () => void {
    const count = (change: number) => {
      const open = (this.#open.get(conversation) ?? 0) + change;
      if (open > 0) this.#open.set(conversation, open);
      else this.#open.delete(conversation);
    };
    count(1);
    return () => {
      void this.flush();
      count(-1);
      void this.noteChats(this.#list?.chats ?? []);
    };
  }

  /** Starts the gathered writes, and waits for them. */
  flush(): Promise<unknown> {
    this.#saveSkew();
    return this.#writes.flush();
  }

  /** Waits for the gathered writes without starting them. */
  written(): Promise<unknown> {
    return this.#writes.written();
  }

  /** Returns a record for a timeline, and makes it the last to be evicted. */
  async open(id: string): Promise<Stored | undefined> {
    const record = await this.#get(id);
    if (record && record.opened !== this.#opens)
      this.put(id, { ...record, opened: ++this.#opens });
    return record;
  }

  put(
    id: string,
    record: Omit<Stored, "messages"> & { messages: readonly Message[] },
  ): void {
    const old = this.#index.get(id);
    const entry = {
      size: 0,
      ...old,
      offset: record.offset,
      opened: record.opened ?? old?.opened ?? ++this.#opens,
    };
    this.#index.set(id, entry);
    this.#write(`timeline ${id}`, () => {
      if (!this.#index.has(id)) return; // evicted meanwhile
      const all = record.messages;
      let from = Math.max(all.length - maxSaved, 0);
      while (samePage(all[from - 1], all[from])) from--;
      const room =
        this.#makeRoom(storedSize(all.slice(from)) + headBytes, id) - headBytes;
      if (room < 0) return this.#evict(id);
      while (storedSize(all.slice(from)) > room) from++;
      const kept = all.slice(from);
      const messages = [...withoutDue(kept, this.client)];
      const times = kept
        .filter((one) => isDue(one, this.client))
        .map((one) => nextDue([one]));
      entry.size = storedSize(messages) + headBytes;
      entry.due = nextDue(messages) < Infinity ? nextDue(messages) : undefined;
      this.#watch();
      return this.store
        .put("timelines", id, {
          ...record,
          ...entry,
          conversation: id,
          messages,
          more: record.more || from > 0,
          dropped: Math.max(record.dropped ?? 0, ...times),
        })
        .catch(async (error: unknown) => {
          entry.offset = undefined; // the next check tries again
          await this.#dropRecalled("timelines", id, all);
          throw error;
        });
    });
  }

  delete(id: string): void {
    this.#index.delete(id);
    this.#write(`timeline ${id}`, () => this.store.delete("timelines", id));
    void this.flush();
  }

  async getList(): Promise<List | undefined> {
    await this.ready;
    void this.flush();
    const list = await this.store.get("chats", "list");
    this.#list ??= list;
    return list;
  }

  /** Returns a chat of the stored list. */
  async getChat(id: string): Promise<Chat | undefined> {
    return (this.#list ?? (await this.getList()))?.chats.find(
      ({ conversation }) => conversation === id,
    );
  }

  putList(list: List): void {
    const saved = list.chats.slice(0, maxSaved);
    this.#list = { ...list, chats: saved };
    this.#write("list", () => {
      // The list leaves half of the budget to timelines.
      const room = Math.max(this.#budget() / 2 - headBytes, 0);
      while (storedSize(saved) > room) saved.pop();
      this.#makeRoom(0);
      const chats = saved.map((chat) => withoutDuePreview(chat, this.client));
      return this.store
        .put("chats", "list", {
          ...list,
          chats,
          more: list.more || chats.length < list.chats.length,
          // The cluster would not send a preview again that a wrong clock has removed.
          cursor: chats.every((chat, i) => chat === saved[i])
            ? list.cursor
            : "",
        })
        .catch(async (error: unknown) => {
          await this.#dropRecalled("chats", "list", previewsOf(list));
          throw error;
        });
    });
  }

  /** Has the records catch up that the list is ahead of. */
  async noteChats(chats: readonly Chat[]): Promise<void> {
    const moved = this.#moved;
    const waiting = moved.size > 0;
    for (const { conversation, lastOffset } of chats)
      if (this.lags(conversation, lastOffset)) moved.add(conversation);
    if (waiting || moved.size === 0) return;
    await sleep(gatherMillis, this.signal);
    void this.#check([...moved]);
    moved.clear();
  }

  /** Reports whether a conversation has a record that is behind an offset. */
  lags(id: string, offset: bigint): boolean {
    const entry = this.#index.get(id);
    return !!entry && (entry.offset ?? 0n) < offset;
  }

  /** Brings a record up to an offset that its open timelines have reached, and writes it. */
  async reach(id: string, offset: bigint): Promise<void> {
    await this.ready;
    if (this.lags(id, offset) && !this.#open.has(id)) {
      await this.attempt(this.#refresh(id));
      if (this.client.error) throw this.client.error;
    }
    await this.flush();
  }

  /** After a failed write, deletes the old record if it has a recalled message's content. A full store can still delete. */
  async #dropRecalled(
    table: "timelines" | "chats",
    key: string,
    current: readonly Message[],
  ): Promise<void> {
    const ids = current.filter((one) => one.recalled).map(({ id }) => id);
    const old = ids.length > 0 && (await this.store.get(table, key));
    if (!old) return;
    const stored = "messages" in old ? old.messages : previewsOf(old);
    if (stored.some(({ id, recalled }) => !recalled && ids.includes(id)))
      await this.store.delete(table, key);
  }

  #write(key: string, write: () => Promise<unknown> | void): void {
    if (!this.client.error)
      this.#writes.add(key, () => this.attempt((async () => write())()));
  }

  async #get(id: string): Promise<Stored | undefined> {
    await this.ready;
    void this.flush();
    return this.store.get("timelines", id);
  }

  #used(): number {
    let bytes = this.#list ? storedSize(this.#list.chats) + headBytes : 0;
    for (const { size } of this.#index.values()) bytes += size;
    return bytes;
  }

  /** The cache takes at most half of the room that the outbox and the app leave. */
  #budget(): number {
    return Math.min(
      this.#internals.cacheBytes,
      (this.#used() + (this.store.freeBytes?.() ?? Infinity)) / 2,
    );
  }

  /** Evicts other timelines until a record fits, open ones last. It returns how many bytes the record may have. */
  #makeRoom(bytes: number, id = ""): number {
    const index = this.#index;
    let room = this.#budget() - this.#used() + (index.get(id)?.size ?? 0);
    const rank = (of: string) =>
      (index.get(of)!.opened ?? 0) + (this.#open.has(of) ? this.#opens : 0);
    for (const other of [...index.keys()].sort((a, b) => rank(a) - rank(b))) {
      // A record does not displace those that were opened later.
      if (other === id || (room >= bytes && index.size <= maxTimelines)) break;
      room += index.get(other)!.size;
      this.#evict(other);
    }
    return room;
  }

  #evict(conversation: string): void {
    this.#internals.log("debug", "cache.evict", {
      conversation,
      bytes: this.#index.get(conversation)!.size,
    });
    this.#index.delete(conversation);
    void this.attempt(this.store.delete("timelines", conversation));
  }

  #saveSkew(): void {
    const { skew } = this.#internals.clock;
    if (Math.abs(skew - this.#skew) < minSkewMillis) return;
    this.#skew = skew;
    this.#write("clock", () =>
      this.store.put("chats", "clock", { chats: [], skew }),
    );
  }

  async #readIndex(): Promise<void> {
    const { store } = this;
    const [records, clock] = await Promise.all([
      readIndex(store),
      store.get("chats", "clock"),
    ]);
    this.#internals.clock.restore((this.#skew = clock?.skew ?? 0));
    // An app's store does not list its keys, and a record of an earlier release may not name its conversation.
    if (records.some(({ conversation }) => conversation === ""))
      for (const { conversation } of (await store.get("chats", "list"))
        ?.chats ?? []) {
        const record = await store.get("timelines", conversation);
        if (record) records.push({ ...record, conversation });
      }
    for (const record of records) {
      const { conversation, messages, offset, opened = 0 } = record;
      const {
        size = storedSize(messages) + headBytes,
        due = nextDue(messages),
      } = record;
      if (!conversation) continue;
      this.#opens = Math.max(this.#opens, opened);
      this.#index.set(conversation, { offset, opened, size, due });
      // A record of an earlier release is written once more, so that the next start need not read it.
      if (!record.size) this.put(conversation, record);
    }
    this.#watch();
  }

  #watch(): void {
    this.#disappearing.set(
      Math.min(...[...this.#index.values()].map(({ due }) => due ?? Infinity)),
    );
  }

  /** Removes messages whose time is over from the store. It needs no connection. */
  async #dropDisappeared(): Promise<void> {
    for (const [id, entry] of [...this.#index]) {
      if ((entry.due ?? Infinity) > this.client.serverMillis) continue;
      entry.due = undefined;
      const stored = await this.attempt(this.#get(id));
      if (stored && this.#index.get(id) === entry) this.put(id, stored);
    }
    this.#watch();
  }

  /** Checks some records, or all. One check runs at a time. */
  async #check(conversations?: string[]): Promise<void> {
    await this.ready;
    this.#saveSkew();
    // Topics are in no chat list, so a change of their community stands for them.
    const isMeant = (id: string) =>
      !conversations ||
      conversations.includes(id) ||
      conversations.includes(communityOf(id) ?? "");
    for (const id of this.#index.keys())
      if (isMeant(id) && !this.#open.has(id)) this.#unchecked.add(id);
    if (this.#checking) return;
    this.#checking = true;
    while (this.#unchecked.size > 0) {
      const batch = [...this.#unchecked].slice(0, checkedAtOnce);
      for (const id of batch) this.#unchecked.delete(id);
      await this.attempt(this.#refreshChanged(batch));
    }
    this.#checking = false;
  }

  async #refreshChanged(conversations: string[]): Promise<void> {
    const { unreads } = await this.client.call("getUnread", { conversations });
    for (const { conversation, lastOffset, error } of unreads)
      if (error || lastOffset !== this.#index.get(conversation)?.offset)
        await this.attempt(this.#refresh(conversation, !!error));
  }

  async #refresh(id: string, refused?: boolean): Promise<void> {
    const stored = await this.#get(id);
    if (this.#open.has(id)) return;
    if (!stored) return void this.#index.delete(id);
    const conversation = this.client.conversation(id);
    const { withoutReplies } = stored;
    const newest =
      (!refused && (await catchUp(conversation, stored))) ||
      (await readNewest(
        filteredHistory(conversation, { withoutReplies }),
        maxSaved + 15,
        ({ length }) => length >= maxSaved,
      ).catch((error: unknown) => {
        if (this.client.error || !isAccessLost(error)) throw error;
      }));
    // Meanwhile the store may have been cleared, or may have got something newer.
    const now = await this.#get(id);
    if (!now || this.#open.has(id)) return;
    if (
      now.offset !== stored.offset &&
      (now.offset ?? 0n) > (newest?.offset ?? 0n)
    )
      return;
    if (newest) this.put(id, { ...newest, withoutReplies });
    else this.delete(id);
  }
}

const caches = /* @__PURE__ */ perClient((): Cache[] => []);

/** Returns the one instance for a client and a store. */
export const cacheOf = /* @__PURE__ */ perStore((client, store) => {
  const cache = new Cache(client, ownedStore(client, store));
  caches(client).push(cache);
  return cache;
});

/** Returns the caches of a client's views. Before any view has opened, the outbox's store may hold one. */
export function cachesOf(client: Client, store: Store): Cache[] {
  if (caches(client).length === 0) cacheOf(client, store);
  return caches(client);
}

/** Waits until a conversation's timelines, open and stored, have its log up to an offset. It fails if the client ends first. */
export async function reached(
  client: Client,
  store: Store,
  id: string,
  offset: bigint,
): Promise<void> {
  const views = handOverOf(client);
  do {
    await views.until(() => !views.lags(id, offset));
    for (const cache of cachesOf(client, store)) await cache.reach(id, offset);
  } while (views.lags(id, offset)); // one has opened meanwhile
}
