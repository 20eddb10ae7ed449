import {
  LiveRoom,
  codeOf,
  type Attribute,
  type Conversation,
} from "@quorate/client";
import { Cell } from "../cell.js";
import type { PendingWrites } from "../pending-writes.js";
import { isNoAccess } from "../follow-log.js";
import { Throttle } from "../throttle.js";

/** What a viewer sees of a live room. */
export interface RoomSnapshot {
  /** The number of viewers, read every five seconds. */
  viewers?: number;
  /** The counter "likes" plus the user's taps that are on their way. Undefined until a writer has created it. */
  likes?: number;
  attributes: ReadonlyMap<string, Attribute>;
  counters: ReadonlyMap<string, bigint>;
  /** Why the room is no longer followed. */
  error?: Error;
}

export const emptyRoom: RoomSnapshot = {
  attributes: new Map(),
  counters: new Map(),
};

export const viewersMillis = 5000;
/** The user's own arrival may be missing from the first count. */
const firstRecountMillis = 1000;
const likesMillis = 1000;
/** The cluster's limit for one request of a viewer. */
const maxTaps = 100;

/** Follows a live room, counts its viewers, and sends the user's likes in batches. */
export class RoomWatch extends Cell<RoomSnapshot> {
  readonly #closed = new AbortController();
  readonly #sends = new Throttle(() => this.#send(), likesMillis);
  #room?: LiveRoom;
  #timer?: ReturnType<typeof setTimeout>;
  #taps = 0;
  #sending = false;
  /** The total with the user's sent taps. The log lags by up to a second, and the total must not fall back meanwhile. */
  #floor = 0;

  constructor(
    private readonly chat: Conversation,
    private readonly writes: PendingWrites,
    private readonly report: (error: unknown) => void,
  ) {
    super(emptyRoom);
    this.#open().catch((error: Error) => this.#update({ error }));
  }

  like(): void {
    this.#taps = Math.min(this.#taps + 1, maxTaps);
    this.#sends.request();
    this.#update();
  }

  close(): void {
    this.#sends.cancel();
    this.#sending = false;
    this.#send();
    this.#closed.abort();
    this.#room?.close();
    clearTimeout(this.#timer);
  }

  async #open(): Promise<void> {
    const room = await LiveRoom.open(this.chat);
    if (this.#closed.signal.aborted) return room.close();
    this.#room = room;
    const copy = () => {
      const { attributes, counters } = room;
      const before = this.#logged();
      // A writer has reset the counter.
      if (Number(counters.get("likes") ?? 0) < before) this.#floor = 0;
      this.#update({ attributes, counters });
    };
    room.subscribe(copy);
    room.on("error", (error) => this.#update({ error }));
    copy();
    await this.#count(firstRecountMillis);
  }

  async #count(nextMillis = viewersMillis): Promise<void> {
    try {
      const { count } = await this.chat.call(
        "listViewers",
        { countOnly: true },
        this.#closed,
      );
      const viewers = Math.max(count, 1);
      if (viewers !== this.get().viewers) this.#update({ viewers });
    } catch (error) {
      if (isNoAccess(error) || codeOf(error) === "invalid") throw error;
    }
    if (!this.#closed.signal.aborted && !this.chat.client.error)
      this.#timer = setTimeout(
        () =>
          void this.#count().catch((error: Error) => this.#update({ error })),
        nextMillis,
      );
  }

  /** One request at a time, so that taps without a connection do not pile up as requests. */
  #send(): void {
    const taps = this.#taps;
    if (taps === 0 || this.#sending) return;
    this.#taps = 0;
    this.#sending = true;
    this.#floor = Math.max(this.#floor, this.#logged()) + taps;
    this.writes.add(
      this.chat
        .call("changeCounters", { add: { likes: BigInt(taps) } })
        .then(
          ({ values }) => (this.#floor = Number(values.likes)),
          (error) => {
            this.#floor = 0;
            this.report(error);
          },
        )
        .then(() => {
          this.#sending = false;
          if (this.#taps > 0) this.#sends.request();
          this.#update();
        }),
    );
  }

  #logged(): number {
    return Number(this.get().counters.get("likes") ?? 0);
  }

  #update(change: Partial<RoomSnapshot> = {}): void {
    const next = { ...this.get(), ...change };
    const logged = next.counters.get("likes");
    const total = Math.max(Number(logged ?? 0), this.#floor) + this.#taps;
    this.set({
      ...next,
      likes: logged === undefined && total === 0 ? undefined : total,
    });
  }
}
