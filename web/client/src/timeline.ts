import { applyEntry } from "./apply.js";
import type { Conversation } from "./conversation.js";
import { asError, hasCode } from "./errors.js";
import type { LogEntry, Message, Receipt } from "./gen/quorate_pb.js";
import type { CallOptions } from "./link.js";
import { Live } from "./live.js";
import { backoff, sleep } from "./pause.js";
import type { Store } from "./store.js";

/** How many messages of a conversation the store keeps. */
const maxSaved = 200;
/** How many messages one request asks about. */
const idsAtOnce = 100;
/** How many messages may come on top of those that were loaded, before the oldest are dropped. */
const maxGrowth = 1000;

/** The messages of a conversation as they are now. It takes the client's one subscription to that log. */
export class Timeline extends Live {
  /** The newest messages without gaps, oldest first. It is a new array after each change. */
  messages: readonly Message[] = [];
  /** Whether `loadOlder` has anything to load. */
  more = false;
  /** Why it is not kept current any more, as after the user's removal. */
  error?: Error;

  readonly #store?: Store;
  readonly #limit: number;
  readonly #receipts = new Map<string, Receipt>();
  /** The messages show the log up to here. Undefined: they must be read. */
  #position?: bigint;
  #maxMessages = maxGrowth;
  /** While an older page is asked for: the entries since then, which it may not know. */
  #loading?: { missed: LogEntry[] };

  /** `pageSize` is 50 by default. */
  constructor(
    readonly conversation: Conversation,
    { store, pageSize = 50 }: { store?: Store; pageSize?: number } = {},
  ) {
    super(conversation.client);
    this.#store = store;
    this.#limit = pageSize;
    this.listen("receipt", (receipt) => {
      if (receipt.conversation === conversation.id) this.#count([receipt]);
    });
    this.listen("connected", () => void this.#askReceipts(this.messages));
    void this.attempt(this.#run());
  }

  /** Returns how many have read one of the user's own messages, if it asks for receipts and that is known. */
  receipt(id: string): Receipt | undefined {
    return this.#receipts.get(id);
  }

  /** Adds a page of older messages. It does nothing while another is on its way, or before the newest are read. */
  async loadOlder(options?: CallOptions): Promise<void> {
    if (!this.more || this.#loading || this.#position === undefined) return;
    const loading = (this.#loading = { missed: [] as LogEntry[] });
    try {
      const before = this.messages[0]?.seq;
      const page = await this.conversation.history(
        { fromSeq: before, limit: this.#limit + 1 },
        options,
      );
      if (this.#loading !== loading) return; // all was read anew meanwhile
      const first = this.messages[0]?.seq;
      const position = this.#position ?? 0n;
      let older: readonly Message[] = page.messages
        .filter(
          ({ seq, offset }) =>
            offset <= position && (first === undefined || seq < first),
        )
        .reverse();
      for (const entry of loading.missed)
        if (entry.what.case !== "message")
          older = applyEntry(older, entry, this.client.user);
      this.more = page.more;
      this.#show([...older, ...this.messages]);
      this.#maxMessages = this.messages.length + maxGrowth;
      void this.#askReceipts(older);
    } finally {
      if (this.#loading === loading) this.#loading = undefined;
    }
  }

  async #run(): Promise<void> {
    const saved = await this.attempt(
      this.#store?.get("timelines", this.conversation.id),
    );
    if (saved) {
      this.messages = saved.messages;
      this.more = saved.more;
      this.emit("change", undefined);
    }
    try {
      for (let round = 1; ; round++) {
        await this.#load();
        await this.#follow();
        this.#position = undefined;
        await sleep(backoff(round), this.signal);
      }
    } catch (error) {
      if (this.signal.aborted) return;
      this.#stop(asError(error));
      throw error;
    }
  }

  /** Reads the newest page. Stored messages will not do: no entry tells of those that the app has deleted. */
  async #load(): Promise<void> {
    const { signal } = this;
    const page = await this.conversation.history(
      { limit: this.#limit, atLeastOffset: 0n },
      { signal },
    );
    this.#position = page.lastOffset;
    this.#loading = undefined;
    this.more = page.more;
    this.#show(page.messages.reverse());
  }

  /** Applies the log's entries. It returns when the present state must be read: that also tells whether the user may. */
  async #follow(): Promise<void> {
    const { signal } = this;
    let subscription;
    try {
      subscription = await this.conversation.subscribe(this.#position, {
        signal,
      });
      void this.#askReceipts(this.messages);
      for (;;) this.#apply(await subscription.next({ signal }));
    } catch (error) {
      if (!hasCode(error, "start_over", "not_member")) throw error;
    } finally {
      subscription?.close();
    }
  }

  #apply(entry: LogEntry): void {
    this.#position = entry.offset;
    this.#loading?.missed.push(entry);
    if (entry.what.case === "cleared") this.more = false;
    const messages = applyEntry(this.messages, entry, this.client.user);
    // An older page that is on its way must join the oldest message.
    const over = this.#loading ? 0 : messages.length - this.#maxMessages;
    if (over <= 0) return this.#show(messages);
    for (const { id } of messages.slice(0, over)) this.#receipts.delete(id);
    this.more = true;
    this.#show(messages.slice(over));
  }

  #show(messages: readonly Message[]): void {
    this.messages = messages;
    const store = this.#store;
    if (store) {
      const more = this.more || messages.length > maxSaved;
      void this.save(() =>
        store.put("timelines", this.conversation.id, {
          messages: messages.slice(-maxSaved),
          more,
        }),
      );
    }
    this.emit("change", undefined);
  }

  #stop(error: Error): void {
    this.error = error;
    const store = this.#store;
    if (
      store &&
      !this.client.error &&
      hasCode(error, "not_member", "forbidden", "not_found", "gone")
    ) {
      void this.save(() => store.delete("timelines", this.conversation.id));
    }
    this.emit("change", undefined);
  }

  /** Events about receipts may be dropped, so they are also asked for whenever some may have been missed. */
  async #askReceipts(messages: readonly Message[]): Promise<void> {
    const ids = messages
      .filter(
        (m) => m.asksReceipts && !m.recalled && m.from === this.client.user,
      )
      .map((m) => m.id);
    while (ids.length > 0) {
      const asked = this.conversation.call(
        "getReceipts",
        { ids: ids.splice(-idsAtOnce) },
        { signal: this.signal },
      );
      this.#count((await this.attempt(asked))?.receipts ?? []);
    }
  }

  #count(receipts: Receipt[]): void {
    for (const receipt of receipts) {
      if (receipt.read >= (this.#receipts.get(receipt.id)?.read ?? 0))
        this.#receipts.set(receipt.id, receipt);
    }
    this.emit("change", undefined);
  }
}
