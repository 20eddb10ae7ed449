import type { QuorateError } from "./errors.js";
import type { Response } from "./gen/quorate_pb.js";
import { maxTimerMillis, monotonicMillis } from "./pause.js";

/** The cluster remembers 256 numbers of a lane. One less keeps a command from pushing out one that may be repeated. */
const window = 255n;

/** One request from its start to its answer, over as many sessions as that takes. */
export interface Call {
  readonly lane: Lane;
  /** The encoded operation. */
  payload: Uint8Array;
  /** Its number in the lane; 0: it has none. */
  readonly n: bigint;
  /** It is never written twice. */
  readonly once: boolean;
  /** It belongs to one session, and fails with it. */
  readonly bound: boolean;
  /** It waits for slow mode, rate limits and upgrades. */
  readonly waits: boolean;
  /** Selects temporary refusals that fail it, without a retry. */
  readonly giveUp?: (error: QuorateError) => boolean;
  /** For a call that is harmless to repeat at any age: it is written only as the first of its lane, and when this is true. */
  ready?: () => boolean;
  /** When such a call's turn has come, this returns the payload to write. The lane waits for it. */
  prepare?: () => Promise<Uint8Array>;
  /** It is written to the present session, and not answered. */
  flying: boolean;
  /** It was written alone, while its lane held the others back. */
  probe: boolean;
  /** A session was lost that had it. */
  unheard: boolean;
  /** An earlier copy may have been carried out. */
  repeated: boolean;
  /** When it was first written, in the cluster's time: a monotonic clock may stand still while a device sleeps. */
  first?: number;
  settle(outcome: Response | Error): void;
}

/**
 * Keeps calls in order. Numbered ones are written up to 255 ahead of the oldest, others
 * one at a time. After a refusal the lane holds: it waits until nothing is in flight
 * and a pause is over, and then its first call goes alone until one is answered.
 */
export class Lane {
  /** Those without an answer, in order. */
  readonly calls: Call[] = [];
  /** Refusals since the last answer; the pause grows with it. */
  refusals = 0;
  /** The last refusal was by slow mode or a rate limit. */
  limited = false;
  pause?: ReturnType<typeof setTimeout>;
  #pauseEnds = 0;

  /** @param last The last number that was given out. */
  constructor(public last = 0n) {}

  /** How long the lane still waits for slow mode or a rate limit. */
  get limitedMillis(): number {
    if (!this.limited || this.pause === undefined) return 0;
    return Math.max(Math.round(this.#pauseEnds - monotonicMillis()), 1);
  }

  /** Returns the call that may be written now. */
  next(): Call | undefined {
    const [oldest] = this.calls;
    if (!oldest || this.pause !== undefined) return undefined;
    if (!oldest.flying && oldest.ready?.() === false) return undefined;
    if (this.refusals > 0 || oldest.n === 0n) {
      return this.calls.some((call) => call.flying) ? undefined : oldest;
    }
    const call = this.calls.find((call) => !call.flying);
    if (call?.ready && call !== oldest) return undefined;
    return call && call.n - oldest.n < window ? call : undefined;
  }

  /** Holds the lane for at least that long. */
  pauseFor(millis: number, resume: () => void): void {
    const ends = monotonicMillis() + millis;
    if (this.pause !== undefined && ends <= this.#pauseEnds) return;
    this.endPause();
    this.#pauseEnds = ends;
    this.pause = setTimeout(
      () => {
        this.pause = undefined;
        resume();
      },
      Math.min(millis, maxTimerMillis),
    );
  }

  endPause(): void {
    clearTimeout(this.pause);
    this.pause = undefined;
  }

  /** Takes one of its calls out. */
  remove(call: Call): void {
    this.calls.splice(this.calls.indexOf(call), 1);
  }
}

/** How many lanes are kept before the idle ones are forgotten. */
const maxLanes = 8192;

/** The lanes of a client. A number is never given out twice for one key. */
export class Lanes {
  readonly #lanes = new Map<string, Lane>();
  /** No forgotten lane has given out a number above it. */
  #floor = 0n;

  /** Returns the lane with the key; without a key, a lane for one call. */
  get(key?: string): Lane {
    if (key === undefined) return new Lane();
    let lane = this.#lanes.get(key);
    if (!lane) {
      if (this.#lanes.size >= maxLanes) this.#forget();
      this.#lanes.set(key, (lane = new Lane(this.#floor)));
    }
    return lane;
  }

  #forget(): void {
    for (const [key, lane] of this.#lanes) {
      if (lane.calls.length > 0) continue;
      if (lane.last > this.#floor) this.#floor = lane.last;
      this.#lanes.delete(key);
    }
  }
}
