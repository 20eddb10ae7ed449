import { withTimeout } from "./abort.js";
import { cacheOf, type Cache } from "./cache.js";
import { ChatOverlay } from "./chat-overlay.js";
import { ChatResume } from "./chat-resume.js";
import type { Client } from "./client.js";
import { DueTimer, isDue, nextDue } from "./disappearing.js";
import {
  ArchiveFilter,
  type Chat,
  type ChatsChanged,
  type Totals,
} from "./gen/quorate_pb.js";
import { handOverOf, type OpenList } from "./hand-over.js";
import { internalsOf } from "./internals.js";
import type { CallOptions } from "./link.js";
import { Live } from "./live.js";
import { overlayTotals } from "./overlay.js";
import { abortable } from "./pause.js";
import { Prefetch } from "./prefetch.js";
import { PropertyFilter } from "./property-filter.js";
import { chatAfter } from "./read-all.js";
import type { Store, Tables } from "./store.js";

/** How long the watch waits for the stored cursor. */
const restoreMillis = 3000;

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

  /** The cluster's data. `chats` and `totals` add the outbox's actions and messages, and hide previews whose time is over. */
  #held: Tables["chats"] = { chats: [] };
  readonly #overlay = new ChatOverlay(
    this.client,
    async (id) => (await this.attempt(this.#cache?.get(id)))?.messages ?? [],
    () => this.signal.aborted || this.#publish(),
  );
  #totals?: Totals;
  #cursor = "";
  /** Whether the watch continues the stored list. */
  #resumes = false;
  #restoring = true;
  readonly #views = handOverOf(this.client);
  readonly #asOpen: OpenList;
  readonly #cache?: Cache;
  readonly #prefetch?: Prefetch;
  readonly #limit: number;
  readonly #archive?: ArchiveFilter;
  readonly #filter: PropertyFilter;
  readonly #disappearing = new DueTimer(this.client, this.signal, () =>
    this.#save(),
  );
  /** When the list was last saved, by the cluster's clock. The store lacks the previews that were due by then. */
  #savedMillis = 0;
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

  /**
   * `pageSize` is at most 100; default: 50. `archive` leaves out the archived chats, or selects them.
   * `properties` selects the chats with these values, such as `{ status: "open" }` or
   * `{ status: { $in: ["open", "paid"] } }`. The app setting `chats.properties` must name each property, or the list emits
   * `error`. Such a list is not kept in the store.
   * With a store, the list fetches the newest messages of up to 20 unread chats into it, unless `prefetch` is false.
   */
  constructor(
    client: Client,
    {
      store,
      pageSize = 50,
      archive,
      properties,
      prefetch = true,
    }: {
      store?: Store;
      pageSize?: number;
      archive?: ArchiveFilter;
      properties?: Record<string, unknown>;
      prefetch?: boolean;
    } = {},
  ) {
    super(client);
    if (store) this.forward((this.#cache = cacheOf(client, store)), "error");
    if (this.#cache && prefetch)
      this.#prefetch = new Prefetch(client, this.#cache, this, this.signal);
    this.#archive = archive;
    this.#filter = new PropertyFilter(properties);
    this.#limit = pageSize;
    this.listen("chats", (event) => this.#take(event));
    for (const event of ["disconnected", "ended"] as const)
      this.listen(event, () => {
        this.current = false;
        this.emit("change", undefined);
      });
    this.#asOpen = {
      limit: pageSize,
      archive,
      filter: this.#filter,
      current: () => this.current,
      lags: (effect) =>
        this.#restoring ||
        this.#held.chats.some((chat) => chatAfter(chat, effect, 0n) !== chat),
    };
    this.#views.lists.add(this.#asOpen);
    this.atClose(
      this.#views.on("effects", () => this.#publish()),
      this.#views.on("unsent", () => this.#publish()),
      this.#views.on("acknowledged", (one) => this.#overlay.acknowledge(one)),
    );
    void this.attempt(this.#watch());
  }

  /** Whether `loadMore` has anything to load. */
  get more(): boolean {
    return this.#edge !== undefined;
  }

  /** Returns a chat, if it is loaded or an event has told of it. */
  get(conversation: string): Chat | undefined {
    const chat = this.#known.get(conversation);
    return chat && this.#overlay.apply(chat);
  }

  /** Adds the next page. If the cluster resets the list meanwhile, the page comes with a later `change`. */
  async loadMore(options?: CallOptions): Promise<void> {
    const [told, edge] = [this.#told, this.#edge];
    if (!told || !edge) return;
    this.#mostPages = Math.max(this.#mostPages, this.#pages + 1);
    const page = await this.client.call(
      "listChats",
      {
        after: edge.next,
        limit: this.#limit,
        archive: this.#archive,
        properties: this.#filter.encoded,
      },
      options,
    );
    if (this.#edge !== edge) return; // a reset came meanwhile, or this page
    for (const chat of page.chats)
      if (!told.has(chat.conversation))
        this.#known.set(chat.conversation, chat);
    // A resumed list has no page token, so it reads from the top until it has passed its last chat.
    const last = page.chats.at(-1);
    const behind = last && edge.last && compareChats(last, edge.last) <= 0;
    this.#edge = page.next
      ? { next: page.next, last: (!behind && last) || edge.last }
      : undefined;
    // A page of a filtered list can be empty although it is not the last.
    if ((!last || (behind && this.#resumes)) && this.#edge)
      return this.loadMore(options);
    this.#pages++;
    this.#show();
  }

  override close(): void {
    if (this.signal.aborted) return;
    super.close();
    const { lists, progress } = this.#views;
    lists.delete(this.#asOpen);
    progress();
    void this.#cache?.flush();
    if (lists.size === 0)
      void this.attempt(this.client.call("watchChats", { stop: true }));
  }

  /** The store has one list, which is the main one. */
  get #store(): Cache | undefined {
    const isMain = this.#archive !== ArchiveFilter.ONLY && this.#filter.isEmpty;
    return isMain ? this.#cache : undefined;
  }

  async #watch(): Promise<void> {
    const views = this.#views;
    const restored = this.attempt(this.#restore()).then(
      () => (this.#restoring = false),
    );
    // Only a client's first watch resumes, since an earlier one's events could be taken for its own.
    const isFirst = () =>
      !views.watched && views.lists.size === 1 && !this.#told;
    if (this.#store && isFirst())
      await withTimeout(restoreMillis, (signal) =>
        abortable(restored, signal),
      ).catch(() => {});
    if (this.signal.aborted) return;
    // Every list receives the reset that follows, so it must suit them all.
    const lists = [...views.lists];
    const limit = Math.max(...lists.map((list) => list.limit));
    const archive = lists.every((list) => list.archive === this.#archive)
      ? this.#archive
      : undefined;
    const isShared = lists.every((list) => list.filter.equals(this.#filter));
    const properties = isShared ? this.#filter.encoded : undefined;
    const { chats, cursor = "" } = this.#held;
    const stored = { chats, cursor, reset: true, gone: [] };
    const resume = new ChatResume();
    if (isFirst() && this.#held.archive === archive && chats.length > 0)
      resume.noteEvent(stored);
    const request = resume.request({ limit, archive, properties });
    views.watched = true;
    const watching = this.client.call("watchChats", request);
    if ((this.#resumes = !!request.resume))
      internalsOf(this.client).resume.noteEvent(stored);
    await watching;
  }

  /**
   * Fails if the cluster refuses the filter. A reset without a match can mean that: a watch for several lists has no
   * filter, and the app's setting can change. If the reset has a next page, the request for that page checks it.
   */
  async #checkFilter({ chats, next }: ChatsChanged): Promise<void> {
    const filter = this.#filter;
    if (
      !filter.isEmpty &&
      !next &&
      !chats.some((chat) => filter.matches(chat.properties))
    )
      await this.client.call("listChats", {
        limit: 1,
        properties: filter.encoded,
      });
  }

  async #restore(): Promise<void> {
    const saved = await this.#store?.getList();
    if (!saved || this.#told || this.signal.aborted) return;
    this.#known = new Map(saved.chats.map((chat) => [chat.conversation, chat]));
    this.#held = saved;
    this.#totals = saved.totals;
    if (saved.chats.some(({ last }) => isDue(last, this.client))) this.#save();
    else this.#publish();
  }

  #wants({ archived, properties }: Chat): boolean {
    return (
      this.#archive !==
        (archived ? ArchiveFilter.WITHOUT : ArchiveFilter.ONLY) &&
      this.#filter.matches(properties)
    );
  }

  #take(event: ChatsChanged): void {
    const resumed = this.#resumes && !this.#told;
    if (resumed) {
      this.#told = new Set();
      if (this.#held.more)
        this.#edge = { next: "", last: this.#held.chats.at(-1) };
    }
    if (event.reset) {
      void this.attempt(this.#checkFilter(event));
      this.#resumes = false;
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
    this.#totals = event.totals ?? this.#totals;
    this.#cursor = event.cursor;
    this.#cache?.noteChats(event.chats);
    if (event.reset || resumed)
      void this.attempt(
        this.#refill(
          Math.max(
            event.reset ? this.#held.chats.length : this.#limit,
            this.#filter.isEmpty ? 0 : this.#limit, // its first page can be short
          ),
        ),
      );
    else this.#show();
  }

  /** Makes the list as long as it was before a reset, so that it does not shrink under who reads it. */
  async #refill(length: number): Promise<void> {
    const told = this.#told;
    this.#refilling = true;
    try {
      while (
        this.#told === told &&
        this.more &&
        (this.#pages < this.#mostPages || this.#top().length < length)
      )
        await this.loadMore({ signal: this.signal });
    } finally {
      if (this.#told === told) {
        this.#refilling = false;
        this.#show();
      }
    }
  }

  /** A chat beyond the loaded pages waits for those before it. */
  #top(): Chat[] {
    const last = this.#edge?.last;
    return [...this.#known.values()].filter(
      (chat) => this.#wants(chat) && (!last || compareChats(chat, last) <= 0),
    );
  }

  #show(): void {
    if (this.#refilling) return;
    this.#held = {
      chats: this.#top().sort(compareChats),
      totals: this.#totals,
      more: this.more,
      cursor: this.#cursor,
      archive: this.#archive,
    };
    this.#save();
  }

  #save(): void {
    this.#savedMillis = this.client.serverMillis;
    if (!this.signal.aborted) this.#store?.putList(this.#held);
    this.#publish();
  }

  #publish(): void {
    const known = [...this.#known.values()];
    this.#overlay.update(this.#known);
    this.chats = this.#held.chats
      .map(this.#overlay.apply)
      .filter((chat) => this.#wants(chat))
      .sort(compareChats);
    this.totals = overlayTotals(this.#totals, known, this.#overlay.apply);
    // A preview that fell due after the last save is still in the store, so it needs the timer too. A welcome can set the clock back.
    const removedUntil = Math.min(this.#savedMillis, this.client.serverMillis);
    this.#disappearing.set(
      nextDue(
        [...known, ...this.chats]
          .map(({ last }) => last)
          .filter((last) => nextDue([last]) > removedUntil),
      ),
    );
    this.#views.progress();
    this.#prefetch?.schedule();
    this.emit("change", undefined);
  }
}
