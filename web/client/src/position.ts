import type { LogBatch, LogEntry } from "./gen/quorate_pb.js";

/** How many entries wait for a slow reader. What does not fit is read from the log later. */
const maxQueued = 512;
/** How many pushed batches wait for the hole before them to be read. */
const maxEarly = 32;

const max = (a: bigint, b: bigint) => (a > b ? a : b);
const min = (a: bigint, b: bigint) => (a < b ? a : b);

/**
 * Joins batches of a log, which come with holes and doubles, into one row of entries.
 *
 *              queue      hole     early batches
 *     … |####|--------|          |......|   |...|
 *                   joined      must           last
 */
export class Position {
  /** What is joined and not handed out. */
  readonly queue: LogEntry[] = [];
  /** Up to here the log has to be read: what was pushed leaves a hole. */
  must = 0n;
  /** The log is known to go on up to here. */
  last = 0n;
  /** Nothing past it is for this user. */
  stop?: bigint;
  #early: LogBatch[] = [];

  /** @param joined All up to here is queued or handed out. Undefined: the end, which the node will name. */
  constructor(public joined?: bigint) {}

  /** Takes a node's agreement: it pushes what comes after that offset. */
  begin(after: bigint, last: bigint): void {
    this.joined ??= after;
    if (this.stop === undefined) {
      this.must = max(this.must, after);
      this.last = max(this.last, last);
    }
    this.#joinEarly();
  }

  /** Takes a batch. One that the reader has asked for is queued even if the queue is full. */
  take(batch: LogBatch, asked: boolean): void {
    this.last = max(this.last, max(batch.upto, batch.last));
    if (batch.ended) {
      this.stop = batch.upto;
      this.last = min(this.last, batch.upto);
      this.must = min(this.must, batch.upto);
    }
    this.#place(batch, asked);
    this.#joinEarly();
  }

  #place(batch: LogBatch, asked: boolean): void {
    const hole = this.joined === undefined || batch.after > this.joined;
    if (
      batch.behind ||
      (hole
        ? this.#early.length >= maxEarly
        : !asked && this.queue.length >= maxQueued)
    ) {
      this.must = max(this.must, batch.upto);
    } else if (hole) {
      this.#early.push(batch);
      this.must = max(this.must, batch.after);
    } else {
      this.#join(batch);
    }
  }

  #join(batch: LogBatch): void {
    let reached = this.joined ?? 0n;
    for (const entry of batch.entries) {
      if (entry.offset <= reached || entry.offset > batch.upto) continue;
      reached = entry.offset;
      this.queue.push(entry);
    }
    this.joined = max(reached, batch.upto);
  }

  #joinEarly(): void {
    const early = this.#early
      .splice(0)
      .sort((a, b) => Number(a.after - b.after));
    for (const batch of early) this.#place(batch, false);
  }
}
