import {
  codeOf,
  type Client,
  type LogEntry,
  type TimelineSnapshot,
} from "@quorate/client";
import { Cell } from "../cell.js";
import { followLog, isNoAccess } from "../follow-log.js";
import { noticeOf, type Notice } from "./notice.js";

/** The loaded part of a conversation. */
export type LoadedMessages = Pick<
  TimelineSnapshot,
  "messages" | "more" | "moreNewer"
>;

/** The log entries after one offset, up to and including another. */
interface Range {
  after: bigint;
  upto: bigint;
}

/** Ranges that fit into so many entries together take one request. */
const mergeEntries = 200n;
const pageEntries = 1000n;
/** Between two messages only the newest entries are read, since there may be a million votes. */
const maxEntries = 5000n;
/** Past this many, the oldest are dropped. */
const maxNotices = 10_000;

const min = (a: bigint, b: bigint) => (a < b ? a : b);
const max = (a: bigint, b: bigint) => (a > b ? a : b);

/** Collects notices, oldest first: new ones from a subscription, and earlier ones from the log around the loaded messages. */
export class NoticeReader extends Cell<readonly Notice[]> {
  readonly #closed = new AbortController();
  #loaded?: LoadedMessages;
  /** The subscription has everything after `live`, and `read` is what was read before that. It is replaced when all must be read again. */
  #known?: { live: bigint; read?: Range };
  #reading = false;

  constructor(
    private readonly client: Client,
    private readonly conversation: string,
    private readonly report: (error: unknown) => void,
  ) {
    super([]);
    followLog(
      client,
      conversation,
      this.#closed.signal,
      (position) => this.#restart(position),
      (entry) => this.#take(entry),
    ).catch(report);
  }

  /** Reads what is missing among these messages. For a new message that is nothing. */
  cover(loaded: LoadedMessages): void {
    this.#loaded = loaded;
    void this.#fill();
  }

  close(): void {
    this.#closed.abort();
  }

  #restart(live: bigint): void {
    this.#known = { live };
    if (this.get().length > 0) this.set([]);
    void this.#fill();
  }

  #take(entry: LogEntry): void {
    if (["cleared", "trimmed", "rewritten"].includes(entry.what.case ?? ""))
      this.#restart(entry.offset);
    else this.#add([entry]);
  }

  #add(entries: LogEntry[]): void {
    const found = entries.flatMap((entry) => noticeOf(entry) ?? []);
    if (found.length === 0) return;
    const offsets = new Set(found.map(({ offset }) => offset));
    this.set(
      this.get()
        .filter(({ offset }) => !offsets.has(offset))
        .concat(found)
        .sort((a, b) => Number(a.offset - b.offset))
        .slice(-maxNotices),
    );
  }

  async #fill(): Promise<void> {
    if (this.#reading) return;
    this.#reading = true;
    const { signal } = this.#closed;
    for (let missing; !signal.aborted && (missing = this.#claimMissing());) {
      const known = this.#known;
      try {
        for (const range of rangesOfOthers(this.#loaded!, missing).reverse()) {
          const entries = await this.#read(range);
          if (known !== this.#known) break;
          this.#add(entries);
        }
      } catch (error) {
        if (!signal.aborted && !isNoAccess(error)) this.report(error);
      }
    }
    this.#reading = false;
  }

  /** Returns a part of the loaded messages' range that was not read yet, and counts it as read. */
  #claimMissing(): Range | undefined {
    const known = this.#known;
    if (!known || !this.#loaded) return undefined;
    const { after, upto: end = known.live } = boundsOf(this.#loaded);
    const upto = min(end, known.live);
    const { read } = known;
    if (after >= upto) return undefined;
    if (!read || read.upto < after || read.after > upto)
      return (known.read = { after, upto });
    if (upto > read.upto) {
      known.read = { ...read, upto };
      return { after: read.upto, upto };
    }
    if (after >= read.after) return undefined;
    known.read = { ...read, after };
    return { after, upto: read.after };
  }

  async #read({ after, upto }: Range): Promise<LogEntry[]> {
    const { client, conversation } = this;
    const entries: LogEntry[] = [];
    for (let at = max(after, upto - maxEntries); at < upto;)
      try {
        const batch = await client.call(
          "readLog",
          {
            log: { conversation },
            after: at,
            limit: Number(min(upto - at, pageEntries)),
            atLeastOffset: upto,
          },
          { signal: this.#closed.signal },
        );
        entries.push(...batch.entries.filter(noticeOf));
        at = batch.upto > at ? batch.upto : upto;
      } catch (error) {
        if (codeOf(error) !== "start_over") throw error;
        // Retention has trimmed the log, and the refusal does not say how far.
        at += (upto - at + 1n) / 2n;
      }
    return entries;
  }
}

/** Returns the range of the log that loaded messages stand for. It has no `upto` if they reach the end. */
export function boundsOf({ messages, more, moreNewer }: LoadedMessages): {
  after: bigint;
  upto?: bigint;
} {
  // An empty page in the middle stands for nothing.
  if (messages.length === 0 && (more || moreNewer))
    return { after: 0n, upto: 0n };
  return {
    after: more ? messages[0]!.offset : 0n,
    upto: moreNewer ? messages.at(-1)!.offset : undefined,
  };
}

/**
 * Returns the parts of a range that may have entries other than messages. Every entry takes an offset, but only
 * a message takes a sequence number, so there is none between two messages whose numbers differ as their offsets do.
 */
function rangesOfOthers({ messages }: LoadedMessages, within: Range): Range[] {
  const ranges: Range[] = [];
  const add = (from: bigint, to: bigint) => {
    const after = max(from, within.after);
    const upto = min(to, within.upto);
    const last = ranges.at(-1);
    if (after >= upto) return;
    if (last && upto - last.after <= mergeEntries) last.upto = upto;
    else ranges.push({ after, upto });
  };
  let previous = { offset: 0n, seq: 0n };
  for (const message of messages) {
    if (message.offset - previous.offset > message.seq - previous.seq)
      add(previous.offset, message.offset - 1n);
    previous = message;
  }
  add(previous.offset, within.upto);
  return ranges;
}
