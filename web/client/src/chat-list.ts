import type { Client } from "./client.js";
import { DueTimer, isDue, nextDue } from "./disappearing.js";
import {
  ArchiveFilter,
  type Chat,
  type ChatsChanged,
  type Totals,
} from "./gen/quorate_pb.js";
import type { CallOptions } from "./link.js";
import { Live } from "./live.js";
import { ownedStore } from "./owned-store.js";
import { perClient } from "./per-client.js";
import type { Store } from "./store.js";
import { storedTimelinesOf } from "./stored-timelines.js";

/** How many chats the store keeps. */
const maxSaved = 200;

/** The open lists of a client. They share the session's one watch. */
const listsOf = /* @__PURE__ */ perClient(() => new Set<ChatList>());

/** Orders chats as the cluster does: pinned ones first, then the later activity, then the higher id. */
export function compareChats(a: Chat, b: Chat): number {
  return (
    Number(b.pinned) - Number(a.pinned) ||
    Number(b.activeMillis - a.activeMillis) ||
    Number(a.conversation < b.conversation) -
      Number(a.conversation > b.conversation)
  );
}

/** The user's chats, in order and current. */
export class ChatList extends Live {
  /** The top of the list, without gaps. It is a new array after each change. */
  chats: readonly Chat[] = [];
  /** Unread messages of all chats, also of those that are not loaded. */
  totals?: Totals;
  /** False while the list is empty or comes from the store, and while the client has no node. */
  current = false;

  readonly #store?: Store;
  readonly #limit: number;
  readonly #archive?: ArchiveFilter;
  readonly #disappearing = new DueTimer(this.client, this.signal, () =>
    this.#dropDisappeared(),
  );
  #known = new Map<string, Chat>();
  /** What events have told of since the last reset, which makes a new set. No page replaces these. */
  #told?: Set<string>;
  /** Where the next page begins, and the last chat before it as it was then. Undefined: there is none. */
  #edge?: { next: string; last?: Chat };
  /** How many pages are loaded since the last reset, and the most that were ever asked for. */
  #pages = 0;
  #mostPages = 0;
  /** While the pages from before a reset are loaded again, `chats` stays as it was. */
  #refilling = false;

  /** `pageSize` is at most 100; default: 50. `archive` leaves out the archived chats, or selects them. */
  constructor(
    client: Client,
    {
      store,
      pageSize = 50,
      archive,
    }: { store?: Store; pageSize?: number; archive?: ArchiveFilter } = {},
  ) {
    super(client);
    // The store has one list, which is the main one.
    if (store && archive !== ArchiveFilter.ONLY)
      this.#store = ownedStore(client, store);
    this.#archive = archive;
    this.#limit = pageSize;
    this.listen("chats", (event) => this.#take(event));
    for (const event of ["disconnected", "ended"] as const)
      this.listen(event, () => {
        this.current = false;
        this.emit("change", undefined);
      });
    void this.attempt(this.#restore());
    if (store) this.forward(storedTimelinesOf(client, store), "error");
    // Every list receives the reset that follows, so it must suit them all.
    const lists = [...listsOf(client).add(this)];
    const limit = Math.max(...lists.map((list) => list.#limit));
    if (lists.some((list) => list.#archive !== archive)) archive = undefined;
    void this.attempt(client.call("watchChats", { limit, archive }));
  }

  /** Whether `loadMore` has anything to load. */
  get more(): boolean {
    return this.#edge !== undefined;
  }

  /** Returns a chat, if it is loaded or an event has told of it. */
  get(conversation: string): Chat | undefined {
    return this.#known.get(conversation);
  }

  /** Adds the next page. If the cluster resets the list meanwhile, the page comes with a later `change`. */
  async loadMore(options?: CallOptions): Promise<void> {
    const [told, edge] = [this.#told, this.#edge];
    if (!told || !edge) return;
    this.#mostPages = Math.max(this.#mostPages, this.#pages + 1);
    const page = await this.client.call(
      "listChats",
      { after: edge.next, limit: this.#limit, archive: this.#archive },
      options,
    );
    if (this.#edge !== edge) return; // a reset came meanwhile, or this page
    for (const chat of page.chats)
      if (!told.has(chat.conversation))
        this.#known.set(chat.conversation, chat);
    this.#edge = page.next
      ? { next: page.next, last: page.chats.at(-1) ?? edge.last }
      : undefined;
    this.#pages++;
    this.#show();
  }

  override close(): void {
    if (this.signal.aborted) return;
    super.close();
    const lists = listsOf(this.client);
    lists.delete(this);
    if (lists.size === 0)
      void this.attempt(this.client.call("watchChats", { stop: true }));
  }

  async #restore(): Promise<void> {
    const saved = await this.#store?.get("chats", "list");
    if (!saved || this.#told) return;
    this.#known = new Map(saved.chats.map((chat) => [chat.conversation, chat]));
    this.chats = saved.chats.filter((chat) => this.#wants(chat));
    this.totals = saved.totals;
    if (saved.chats.some(({ last }) => isDue(last, this.client)))
      return this.#dropDisappeared();
    this.#watchPreviews();
    this.emit("change", undefined);
  }

  #wants({ archived }: Chat): boolean {
    return (
      this.#archive !== (archived ? ArchiveFilter.WITHOUT : ArchiveFilter.ONLY)
    );
  }

  #watchPreviews(): void {
    this.#disappearing.set(
      nextDue([...this.#known.values()].map(({ last }) => last)),
    );
  }

  /** Empties the previews whose time is over. With a connection, the cluster then sends the right ones. */
  #dropDisappeared(): void {
    const emptied = (chat: Chat) =>
      isDue(chat.last, this.client) ? { ...chat, last: undefined } : chat;
    for (const [id, chat] of this.#known) this.#known.set(id, emptied(chat));
    this.chats = this.chats.map(emptied);
    this.#show();
  }

  #take(event: ChatsChanged): void {
    if (event.reset) {
      this.#known.clear();
      this.#told = new Set();
      this.#pages = 1;
      this.#edge = event.next
        ? { next: event.next, last: event.chats.at(-1) }
        : undefined;
    }
    if (!this.#told) return; // it is of an earlier watch
    this.current = true; // a resumed watch begins without a reset
    for (const chat of event.chats) {
      this.#known.set(chat.conversation, chat);
      this.#told.add(chat.conversation);
    }
    for (const conversation of event.gone) {
      this.#known.delete(conversation);
      this.#told.add(conversation);
    }
    this.totals = event.totals ?? this.totals;
    if (event.reset) void this.attempt(this.#refill());
    else this.#show();
  }

  /** Makes the list as long as it was before a reset, so that it does not shrink under who reads it. */
  async #refill(): Promise<void> {
    const told = this.#told;
    this.#refilling = true;
    try {
      while (this.#told === told && this.more && this.#pages < this.#mostPages)
        await this.loadMore({ signal: this.signal });
    } finally {
      if (this.#told === told) {
        this.#refilling = false;
        this.#show();
      }
    }
  }

  #show(): void {
    if (this.#refilling) return;
    const last = this.#edge?.last;
    // A chat beyond the loaded pages waits for those before it.
    this.chats = [...this.#known.values()]
      .filter((chat) => this.#wants(chat))
      .filter((chat) => !last || compareChats(chat, last) <= 0)
      .sort(compareChats);
    this.#watchPreviews();
    const store = this.#store;
    if (store)
      void this.save(() =>
        store.put("chats", "list", {
          chats: this.chats.slice(0, maxSaved),
          totals: this.totals,
        }),
      );
    this.emit("change", undefined);
  }
}
