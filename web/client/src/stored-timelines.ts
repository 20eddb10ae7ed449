import type { Client } from "./client.js";
import { DueTimer, nextDue, withoutDue } from "./disappearing.js";
import { isAccessLost, readNewest } from "./history.js";
import { Live } from "./live.js";
import { ownedStore } from "./owned-store.js";
import { perClient } from "./per-client.js";
import type { Store, Tables } from "./store.js";
import { communityOf } from "./threads.js";

/** How many messages of a conversation the store keeps. */
const maxSaved = 200;
/** How many conversations one `getUnread` may name. */
const checkedAtOnce = 50;
const checkEveryMillis = 5 * 60_000;

type Stored = Tables["timelines"];

/**
 * Owns the table "timelines" of a store, for as long as the client lives. An open `Timeline` keeps
 * its own record current. The others are checked against the cluster, so that the store does not keep
 * what was removed there: on each connection, when a chat leaves the list, and every five minutes.
 */
export class StoredTimelines extends Live {
  /** The log offset of each record. Undefined: it is not known. */
  readonly #offsets = new Map<string, bigint | undefined>();
  /** How many timelines of a conversation are open. */
  readonly #open = new Map<string, number>();
  readonly #due = new Set<string>();
  /** When the first message of a record disappears, if any does. */
  readonly #disappears = new Map<string, number>();
  readonly #disappearing = new DueTimer(
    this.client,
    this.signal,
    () => void this.#dropDisappeared(),
  );
  readonly #indexed: Promise<unknown>;
  #checking = false;

  constructor(
    client: Client,
    private readonly store: Store,
  ) {
    super(client);
    this.#indexed = this.attempt(this.#index());
    if (client.error) return;
    const checkAll = () => void this.#check();
    const timer = setInterval(checkAll, checkEveryMillis);
    this.listen("ended", () => clearInterval(timer));
    this.listen("connected", checkAll);
    this.listen("chats", ({ gone }) => void this.#check(gone));
    if (client.node) checkAll();
  }

  /** Leaves a conversation's record to a timeline, until the returned function is called. */
  claim(conversation: string): () => void {
    const count = (change: number) => {
      const open = (this.#open.get(conversation) ?? 0) + change;
      if (open > 0) this.#open.set(conversation, open);
      else this.#open.delete(conversation);
    };
    count(1);
    return () => count(-1);
  }

  get(conversation: string): Promise<Stored | undefined> {
    return this.store.get("timelines", conversation);
  }

  async put(
    conversation: string,
    {
      messages,
      more,
      offset,
    }: Omit<Stored, "messages"> & {
      messages: Readonly<Stored["messages"]>;
    },
  ): Promise<void> {
    await this.store.put("timelines", conversation, {
      messages: messages.slice(-maxSaved),
      more: more || messages.length > maxSaved,
      offset,
    });
    this.#offsets.set(conversation, offset);
    this.#watch(conversation, nextDue(messages.slice(-maxSaved)));
  }

  async delete(conversation: string): Promise<void> {
    await this.store.delete("timelines", conversation);
    this.#offsets.delete(conversation);
  }

  async #index(): Promise<void> {
    const note = (conversation?: string, offset?: bigint) => {
      if (conversation && !this.#offsets.has(conversation))
        this.#offsets.set(conversation, offset);
    };
    const [records, list] = await Promise.all([
      this.store.all("timelines"),
      this.store.get("chats", "list"),
    ]);
    for (const { messages, offset } of records) {
      const conversation = messages.at(-1)?.conversation;
      if (conversation && !this.#offsets.has(conversation))
        this.#watch(conversation, nextDue(messages));
      note(conversation, offset);
    }
    // A store does not list its keys, and a record of an earlier release may not name its conversation.
    if (records.some(({ messages }) => messages.at(-1)?.conversation === ""))
      for (const { conversation } of list?.chats ?? [])
        if (await this.get(conversation)) note(conversation);
  }

  #watch(conversation: string, due: number): void {
    if (due === (this.#disappears.get(conversation) ?? Infinity)) return;
    if (due === Infinity) this.#disappears.delete(conversation);
    else this.#disappears.set(conversation, due);
    this.#disappearing.set(Math.min(...this.#disappears.values()));
  }

  /** Removes messages whose time is over from the store. It needs no connection. */
  async #dropDisappeared(): Promise<void> {
    for (const [id, due] of [...this.#disappears]) {
      if (due > this.client.serverMillis) continue;
      this.#watch(id, Infinity);
      const stored = await this.attempt(this.get(id));
      if (stored && nextDue(stored.messages) < Infinity)
        await this.attempt(
          this.put(id, {
            ...stored,
            messages: withoutDue(stored.messages, this.client),
          }),
        );
    }
  }

  /** Checks some records, or all. One check runs at a time. */
  async #check(conversations?: string[]): Promise<void> {
    await this.#indexed;
    // Topics are in no chat list, so a change of their community stands for them.
    const known = [...this.#offsets.keys()];
    const topics = known.filter((id) =>
      conversations?.includes(communityOf(id) ?? ""),
    );
    for (const id of [...(conversations ?? known), ...topics])
      if (this.#offsets.has(id) && !this.#open.has(id)) this.#due.add(id);
    if (this.#checking) return;
    this.#checking = true;
    while (this.#due.size > 0) {
      const batch = [...this.#due].slice(0, checkedAtOnce);
      for (const id of batch) this.#due.delete(id);
      await this.attempt(this.#refreshChanged(batch));
    }
    this.#checking = false;
  }

  async #refreshChanged(conversations: string[]): Promise<void> {
    const { unreads } = await this.client.call("getUnread", { conversations });
    for (const { conversation, lastOffset, error } of unreads)
      if (error || lastOffset !== this.#offsets.get(conversation))
        await this.attempt(this.#refresh(conversation));
  }

  async #refresh(id: string): Promise<void> {
    const stored = await this.get(id);
    if (!stored) return void this.#offsets.delete(id);
    const count = Math.max(stored.messages.length, 20);
    const newest = await readNewest(
      this.client.conversation(id),
      count,
      ({ length }) => length >= count,
    ).catch((error: unknown) => {
      if (this.client.error || !isAccessLost(error)) throw error;
    });
    // Meanwhile the store may have been cleared, or a timeline may have written something newer.
    const now = await this.get(id);
    if (!now || now.offset !== stored.offset || this.#open.has(id)) return;
    await (newest ? this.put(id, newest) : this.delete(id));
  }
}

const byStore = /* @__PURE__ */ perClient(
  () => new WeakMap<Store, StoredTimelines>(),
);

/** Returns the one instance for a client and a store. */
export function storedTimelinesOf(
  client: Client,
  store: Store,
): StoredTimelines {
  const instances = byStore(client);
  let instance = instances.get(store);
  if (!instance)
    instances.set(
      store,
      (instance = new StoredTimelines(client, ownedStore(client, store))),
    );
  return instance;
}
