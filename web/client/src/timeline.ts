import { throwIfAborted } from "./abort.js";
import { applyEntry } from "./apply.js";
import { indexOfSeq, nearest } from "./by-seq.js";
import type { Conversation } from "./conversation.js";
import { DueTimer, nextDue, withoutDue } from "./disappearing.js";
import { asError, hasCode } from "./errors.js";
import type { LogEntry, Message, Receipt } from "./gen/quorate_pb.js";
import {
  isAccessLost,
  maxPage,
  readAround,
  readNewest,
  type Span,
} from "./history.js";
import type { CallOptions } from "./link.js";
import { Live } from "./live.js";
import { Deferred, abortable, backoff, sleep } from "./pause.js";
import { Receipts } from "./receipts.js";
import type { Store } from "./store.js";
import { storedTimelinesOf, type StoredTimelines } from "./stored-timelines.js";
import { StreamReader } from "./stream-reader.js";
import type { Feed, Subscription } from "./subscription.js";
import {
  communityOf,
  filteredHistory,
  isFilteredOut,
  type ThreadFilter,
} from "./threads.js";
import {
  findTarget,
  noSuchMessage,
  requireTarget,
  resolveTarget,
  type TimelineTarget,
} from "./timeline-target.js";

/** How long a subscription must last for the backoff between subscriptions to start again. */
const steadyMillis = 1000;

/** What a timeline shows, and where it is kept. */
export interface TimelineOptions extends ThreadFilter {
  /** Keeps the newest messages for offline use, except those of a thread. */
  store?: Store;
  /** Default: 50. */
  pageSize?: number;
  /** Where to open. Default: at the end. An unknown message is an `error` event, and the timeline opens at the end. */
  at?: TimelineTarget;
  /** How many messages may arrive on top of those that were loaded, before the oldest are dropped. Default: 1,000. */
  maxGrowth?: number;
}

/** The state of a timeline at one moment. It never changes. */
export type TimelineSnapshot = Readonly<
  Pick<Timeline, "messages" | "more" | "moreNewer" | "loaded" | "error">
>;

/** A read of history that runs while the log is followed. */
interface PendingRead {
  /** The entries since its start, which its result may not reflect. */
  missed: LogEntry[];
  /** Its result no longer fits, and it must be repeated. */
  outdated?: boolean;
}

/** The messages of a conversation as they are now. */
export class Timeline extends Live {
  /** Messages without gaps, oldest first. It is a new array after each change. */
  messages: readonly Message[] = [];
  /** Whether `loadOlder` has anything to load. */
  more = false;
  /** Whether the messages have been read from the cluster. Before that, any come from the store. */
  loaded = false;
  /** Why it is not kept current. If the user has lost access, it is empty, and resumes when they join again. */
  error?: Error;

  readonly #stored?: StoredTimelines;
  readonly #limit: number;
  readonly #filter: ThreadFilter;
  readonly #source: Pick<Conversation, "history">;
  readonly #receipts: Receipts;
  readonly #streams: StreamReader;
  readonly #disappearing = new DueTimer(this.client, this.signal, () =>
    this.#show(this.messages),
  );
  /** The messages show the log up to here. Undefined: they must be read. */
  #position?: bigint;
  #newerFrom?: bigint;
  /** Where the next load opens. */
  #at?: TimelineTarget;
  readonly #maxGrowth: number;
  #maxMessages: number;
  /** No message disappears before this time. */
  #due = Infinity;
  readonly #reads = new Map<"older" | "newer" | "jump", PendingRead>();
  /** Counts the jumps. Only the latest takes effect. */
  #jumps = 0;
  /** Counts the times that the newer end of the messages was moved, other than by the log. */
  #moves = 0;
  /** Ends the claim on the store's record. */
  #release?: () => void;
  #snapshot?: TimelineSnapshot;
  #changed?: Deferred<undefined>;

  constructor(
    readonly conversation: Conversation,
    {
      store,
      pageSize = 50,
      thread,
      withoutReplies,
      at,
      maxGrowth = 1000,
    }: TimelineOptions = {},
  ) {
    if (at) requireTarget(at);
    super(conversation.client);
    this.on("change", () => {
      this.#changed?.resolve(undefined);
      this.#snapshot = this.#changed = undefined;
    });
    this.#at = at;
    this.#filter = { thread, withoutReplies };
    this.#source = filteredHistory(conversation, this.#filter);
    if (store && !thread) {
      this.#stored = storedTimelinesOf(this.client, store);
      this.#release = this.#stored.claim(conversation.id);
      this.forward(this.#stored, "error");
    }
    this.#limit = pageSize;
    this.#maxMessages = this.#maxGrowth = Math.max(maxGrowth, pageSize);
    this.#receipts = new Receipts(conversation);
    this.forward(this.#receipts, "change");
    this.forward(this.#receipts, "error");
    this.#streams = new StreamReader(conversation);
    this.forward(this.#streams, "error");
    this.#streams.on("change", () => {
      // The store is not written for each piece.
      this.messages = this.#streams.extend(this.messages, []);
      this.emit("change", undefined);
    });
    void this.attempt(this.#run());
  }

  /** Returns how many have read one of the user's own messages, if it asks for receipts and that is known. */
  receipt(id: string): Receipt | undefined {
    return this.#receipts.get(id);
  }

  /** Whether `loadNewer` has anything to load. While it has, new messages are not added. */
  get moreNewer(): boolean {
    return this.#newerFrom !== undefined;
  }

  /** Returns the same object until the next `change`. It is bound, for React's `useSyncExternalStore`. */
  readonly getSnapshot = (): TimelineSnapshot => {
    const { messages, more, moreNewer, loaded, error } = this;
    return (this.#snapshot ??= { messages, more, moreNewer, loaded, error });
  };

  /** Returns the index in `messages` of the one with a sequence number, or -1. */
  indexOf(seq: bigint): number {
    return indexOfSeq(this.messages, seq);
  }

  /** Adds a page of older messages. It does nothing while another is on its way, or before the first are read. */
  async loadOlder(options?: CallOptions): Promise<void> {
    if (this.#reads.has("older")) return;
    const first = () => this.messages[0]?.seq ?? this.#newerFrom;
    await this.#read(
      "older",
      () =>
        this.more &&
        this.#source.history(
          { fromSeq: first(), limit: Math.min(this.#limit + 1, maxPage) },
          options,
        ),
      (page, missed) => {
        const fitting = page.messages.filter(({ seq, offset }) => {
          const bound = first();
          return bound === undefined
            ? offset <= (this.#position ?? 0n)
            : seq < bound;
        });
        const older = this.#catchUp(fitting.reverse(), missed, false);
        this.more = page.more;
        this.#showRead(older.concat(this.messages), older);
      },
    );
  }

  /** Adds a page of newer messages. After the last page, new messages are added as they arrive. */
  async loadNewer(options?: CallOptions): Promise<void> {
    if (this.#reads.has("newer")) return;
    await this.#read(
      "newer",
      () =>
        this.moreNewer &&
        this.#source.history(
          {
            fromSeq: this.#newerFrom,
            oldestFirst: true,
            limit: Math.min(this.#limit, maxPage),
          },
          options,
        ),
      (page, missed) => {
        const newer = this.#catchUp(page.messages, missed, !page.more).filter(
          ({ seq }) => seq >= this.#newerFrom!,
        );
        this.#newerFrom = page.more ? page.nextSeq : undefined;
        this.#moves++;
        this.#showRead(this.messages.concat(newer), newer);
      },
    );
  }

  /**
   * Makes a message part of `messages`, and returns it. Unless it is loaded, a page on each side of it replaces them.
   * For a sequence number it is the next message, or else the last. An unknown id fails with `not_found`.
   * It returns undefined if there are no messages, or if a later jump has overtaken this one.
   */
  async jumpTo(
    target: TimelineTarget,
    options?: CallOptions,
  ): Promise<Message | undefined> {
    requireTarget(target);
    const held = findTarget(this, target);
    const isLatest = this.#beginJump(held);
    if (held) return held;
    const seq = await resolveTarget(
      this.conversation,
      this.#filter,
      target,
      options,
    );
    if (seq === undefined) throw noSuchMessage();
    await this.#jump(
      isLatest,
      () => readAround(this.#source, this.#limit, seq, options),
      options,
    );
    return isLatest() ? nearest(this.messages, seq) : undefined;
  }

  /** Shows the newest messages, without loading those in between. */
  async jumpToLatest(options?: CallOptions): Promise<void> {
    const isLatest = this.#beginJump();
    if (this.moreNewer)
      await this.#jump(
        isLatest,
        () =>
          readNewest(
            this.#source,
            this.#limit,
            ({ length }) => length > 0,
            options,
          ),
        options,
      );
  }

  override close(): void {
    super.close();
    this.#receipts.close();
    this.#streams.close();
    this.#releaseStore();
    this.#changed?.resolve(undefined);
  }

  /** Overtakes earlier jumps and the option `at`. The returned function tells whether this jump is still the latest. */
  #beginJump(held?: Message): () => boolean {
    // A message that came from the store must still be there after the load.
    if (this.#position === undefined && (held || this.#at)) {
      this.#at = held && { seq: held.seq };
      this.#moves++;
    }
    const jump = ++this.#jumps;
    return () => jump === this.#jumps;
  }

  async #jump(
    isLatest: () => boolean,
    read: () => Promise<Span>,
    options?: CallOptions,
  ): Promise<void> {
    let done = false;
    while (!done && isLatest()) {
      throwIfAborted(this.signal);
      if (this.error) throw this.error;
      if (this.#position === undefined)
        await abortable(
          (this.#changed ??= new Deferred()).promise,
          options?.signal,
        );
      await this.#read(
        "jump",
        () => isLatest() && read(),
        (span, missed) => {
          if (!isLatest()) return;
          done = true;
          this.#moves++;
          this.#outdateReads();
          this.#receipts.dropBefore(undefined);
          this.more = span.more;
          this.#newerFrom = span.newerFrom;
          const messages = this.#catchUp(
            span.messages,
            missed,
            !this.moreNewer,
          );
          this.#showRead(messages, messages);
        },
      );
    }
  }

  /** Repeats a read until its result fits, or `start` returns false. No entry is applied between the result and `take`. */
  async #read<T>(
    kind: "older" | "newer" | "jump",
    start: () => Promise<T> | false,
    take: (result: T, missed: LogEntry[]) => void,
  ): Promise<void> {
    for (let request; this.#position !== undefined && (request = start());) {
      const read: PendingRead = { missed: [] };
      this.#reads.set(kind, read);
      let result;
      try {
        result = await request;
      } finally {
        if (this.#reads.get(kind) === read) this.#reads.delete(kind);
      }
      if (!read.outdated) return take(result, read.missed);
    }
  }

  #outdateReads(): void {
    for (const read of this.#reads.values()) read.outdated = true;
  }

  /** Applies entries to messages. New messages are added only if these reach the end. */
  #catchUp(
    messages: readonly Message[],
    entries: LogEntry[],
    atEnd: boolean,
  ): readonly Message[] {
    return entries
      .filter(({ what }) => atEnd || what.case !== "message")
      .reduce(
        (all, entry) => applyEntry(all, entry, this.client.user),
        messages,
      );
  }

  #showRead(all: readonly Message[], added: readonly Message[]): void {
    this.#maxMessages = all.length + this.#maxGrowth;
    this.#show(all, added);
    void this.#receipts.refresh(added);
  }

  async #run(): Promise<void> {
    const saved = await this.attempt(this.#stored?.get(this.conversation.id));
    if (saved && (!this.#at || findTarget(saved, this.#at))) {
      this.#hold(
        saved.messages.filter(
          ({ thread }) => !thread || !this.#filter.withoutReplies,
        ),
      );
      this.more = saved.more;
      this.emit("change", undefined);
    }
    for (let round = 1; !this.signal.aborted; round++) {
      const began = Date.now();
      try {
        await (this.error ? this.#loadAfterJoin() : this.#load());
        await this.#follow();
      } catch (error) {
        if (this.signal.aborted) return;
        const lost = !this.client.error && isAccessLost(error);
        this.#stop(asError(error), lost);
        if (!lost) throw error;
        this.emit("error", asError(error));
      }
      if (Date.now() - began >= steadyMillis) round = 1;
      await sleep(backoff(round), this.signal);
    }
  }

  /** Reads the messages for the first time, or again. No entry is applied meanwhile. */
  async #load(): Promise<void> {
    let span, moves;
    do {
      moves = this.#moves;
      span =
        (this.#at && (await this.#readAt(this.#at))) ??
        (await this.#readHeld());
    } while (moves !== this.#moves);
    this.#outdateReads();
    this.#position = span.offset;
    this.#receipts.invalidate();
    if (this.#at) this.#maxMessages = span.messages.length + this.#maxGrowth;
    this.#at = this.error = undefined;
    this.loaded = true;
    this.more = span.more;
    this.#newerFrom = span.newerFrom;
    this.#show(span.messages);
  }

  async #readAt(target: TimelineTarget): Promise<Span | undefined> {
    const options = { signal: this.signal };
    const seq = await resolveTarget(
      this.conversation,
      this.#filter,
      target,
      options,
    ).catch((error: unknown) => {
      if (!hasCode(error, "invalid")) throw error; // the id may come from a damaged link
    });
    if (seq !== undefined)
      return readAround(this.#source, this.#limit, seq, options);
    this.emit("error", noSuchMessage());
    return undefined;
  }

  /** Reads the last page, and as many more as it takes to replace the messages that were read before. */
  async #readHeld(): Promise<Span> {
    const held = () =>
      this.#position === undefined && !this.moreNewer ? [] : this.messages;
    const isNeeded = (message: Message, newer: number) =>
      newer < this.#limit || message.seq >= (held()[0]?.seq ?? Infinity);
    const { messages, more, ...rest } = await readNewest(
      this.#source,
      Math.max(this.#limit, held().length),
      (read) =>
        read.length >= this.#maxMessages ||
        (read.length >= this.#limit &&
          (read.at(-1)?.seq ?? 0n) <= (held()[0]?.seq ?? Infinity)),
      { signal: this.signal },
      this.#newerFrom,
    );
    const needed = messages.filter((message, i) =>
      isNeeded(message, messages.length - 1 - i),
    );
    return {
      ...rest,
      messages: needed,
      more: more || needed.length < messages.length,
    };
  }

  /** Loads the messages as soon as the user may read them again. */
  async #loadAfterJoin(): Promise<void> {
    const { signal } = this;
    for (let round = 1; ; round++) {
      const log = await this.client.subscribe({ shared: true }, { signal });
      try {
        return await this.#load().catch(async (error: unknown) => {
          if (!isAccessLost(error)) throw error;
          await untilJoined(log, this.conversation.id, signal);
          return this.#load();
        });
      } catch (error) {
        if (!isAccessLost(error) && !hasCode(error, "start_over")) throw error;
      } finally {
        log.close();
      }
      await sleep(backoff(round), signal);
    }
  }

  /** Applies the log's entries. It returns when the present state must be read: that also tells whether the user may. */
  async #follow(): Promise<void> {
    const { signal } = this;
    let subscription;
    try {
      subscription = (await this.client.subscribe(
        {
          conversation: this.conversation.id,
          after: this.#position,
          shared: true,
        },
        { signal },
      )) as Feed;
      // Receipts are pushed only while a node serves the subscription.
      let missedUpto = 0n;
      subscription.whenServed((last) => {
        missedUpto = last;
        void this.#receipts.refresh(this.messages);
      });
      for (;;) {
        const entry = await subscription.next({ signal });
        if (changesAccess(entry, this.client.user)) return;
        if (entry.offset <= (this.#position ?? 0n)) continue;
        if (this.#rewritesHeld(entry)) {
          await this.#load();
          void this.#receipts.refresh(this.messages);
        } else this.#apply(entry);
        if (entry.what.case === "message" && entry.offset <= missedUpto)
          void this.#receipts.refresh([entry.what.value]);
      }
    } catch (error) {
      if (hasCode(error, "start_over")) this.#forgetPosition();
      else if (!hasCode(error, "not_member")) throw error;
    } finally {
      subscription?.close();
    }
  }

  #rewritesHeld({ what }: LogEntry): boolean {
    const oldest = this.more ? (this.messages[0]?.seq ?? 0n) : 0n;
    return what.case === "rewritten" && what.value.uptoSeq >= oldest;
  }

  #apply(entry: LogEntry): void {
    const { what } = entry;
    this.#position = entry.offset;
    if (isFilteredOut(entry, this.#filter)) return;
    for (const read of this.#reads.values()) {
      read.missed.push(entry);
      read.outdated ||=
        what.case === "rewritten" ||
        what.case === "trimmed" ||
        what.case === "cleared";
    }
    if (
      what.case === "cleared" ||
      (what.case === "trimmed" &&
        what.value.uptoSeq + 1n >= (this.messages[0]?.seq ?? Infinity))
    )
      this.more = false;
    if (what.case === "message" && this.moreNewer) return;
    const messages = applyEntry(this.messages, entry, this.client.user);
    // An older page that is on its way must join the oldest message.
    const over = this.#reads.has("older")
      ? 0
      : messages.length - this.#maxMessages;
    if (over > 0) {
      this.more = true;
      this.#receipts.dropBefore(messages[over]?.seq);
    }
    const hasMessage =
      what.case === "message" ||
      what.case === "edited" ||
      what.case === "recalled";
    this.#show(
      over > 0 ? messages.slice(over) : messages,
      hasMessage ? [what.value] : [],
    );
  }

  #hold(messages: readonly Message[], fresh?: readonly Message[]): void {
    this.messages = messages;
    this.#due = fresh ? Math.min(this.#due, nextDue(fresh)) : nextDue(messages);
    if (this.#due <= this.client.serverMillis) {
      this.messages = withoutDue(messages, this.client);
      this.#due = nextDue(this.messages);
    }
    this.#disappearing.set(this.#due);
  }

  /** With `fresh`, the other messages were shown before and are not examined: a pass over 50,000 takes most of a frame. */
  #show(messages: readonly Message[], fresh?: readonly Message[]): void {
    this.#hold(messages, fresh);
    this.messages = this.#streams.extend(this.messages, fresh);
    this.#publish();
    // An empty list cannot be scrolled to load more.
    if (this.messages.length === 0)
      void this.attempt(this.loadNewer({ signal: this.signal }));
  }

  #publish(): void {
    const { messages, more, conversation } = this;
    const stored = this.#stored;
    // The store keeps the newest messages. Away from them, its record is checked like that of a closed timeline.
    if (this.moreNewer) this.#releaseStore();
    else if (stored && !this.signal.aborted) {
      this.#release ??= stored.claim(conversation.id);
      const record = { messages, more, offset: this.#position };
      void this.save(() => stored.put(conversation.id, record));
    }
    this.emit("change", undefined);
  }

  #releaseStore(): void {
    this.#release?.();
    this.#release = undefined;
  }

  #forgetPosition(): void {
    this.#position = undefined;
    this.#outdateReads();
  }

  #stop(error: Error, accessLost: boolean): void {
    this.error = error;
    if (accessLost) {
      this.#forgetPosition();
      this.#hold(this.#streams.extend([]));
      this.more = false;
      this.#newerFrom = undefined;
      this.#receipts.dropBefore(undefined);
      const stored = this.#stored;
      if (stored) void this.save(() => stored.delete(this.conversation.id));
    }
    this.emit("change", undefined);
  }
}

/** Reports whether an entry may change which messages the user can read. */
function changesAccess({ what }: LogEntry, user: string): boolean {
  return (
    what.case === "policyChanged" ||
    ((what.case === "membersAdded" || what.case === "membersRemoved") &&
      what.value.users.includes(user))
  );
}

/** Reads the user's log until they join a conversation. */
async function untilJoined(
  log: Subscription,
  conversation: string,
  signal: AbortSignal,
): Promise<void> {
  for (;;) {
    const { what } = await log.next({ signal });
    if (
      what.case === "joined" &&
      what.value.conversation === (communityOf(conversation) ?? conversation)
    )
      return;
  }
}
