import { QuorateError } from "./errors.js";
import type { Message } from "./gen/quorate_pb.js";

/** How many runs a bot keeps before it pauses its stream. */
const maxRuns = 10_000;
/** Bounds the waiting messages that a bot keeps in memory. It reads the others again. */
const maxBytes = 4 << 20;

/** Consecutive messages of a conversation that wait for a bot. */
export interface Run {
  conversation: string;
  from: number;
  upto: number;
  notify: boolean;
}

/**
 * The messages before a stream's cursor that are not handled yet. Because it is saved with the cursor, a
 * slow conversation holds back neither the stream nor the position.
 */
export class Backlog {
  cursor = "";
  readonly #chats = new Map<string, Run[]>();
  #runs = 0;
  /** The chats that no handler has, in the order of their turns. */
  readonly #ready = new Set<string>();
  readonly #cache = new Map<string, Message>();
  #bytes = 0;

  constructor(position?: string | null) {
    if (!position) return;
    const { cursor, waiting } = parse(position);
    this.cursor = cursor;
    for (const run of waiting) this.#addRun(run);
  }

  /** What a bot saves, in the same JSON as the Go client. */
  get position(): string {
    const waiting = [...this.#chats.values()].flat();
    return JSON.stringify({ cursor: this.cursor, waiting });
  }

  get full(): boolean {
    return this.#runs >= maxRuns;
  }

  add(message: Message): void {
    const { conversation, notify } = message;
    const seq = Number(message.seq);
    this.#addRun({ conversation, from: seq, upto: seq, notify });
    if (this.#bytes + sizeOf(message) > maxBytes) return;
    this.#bytes += sizeOf(message);
    this.#cache.set(`${seq} ${conversation}`, message);
  }

  #addRun(run: Run): void {
    const runs = this.#chats.get(run.conversation) ?? [];
    const last = runs[runs.length - 1];
    if (last?.upto === run.from - 1 && last.notify === run.notify) {
      last.upto = run.upto;
      return;
    }
    if (!last) this.#ready.add(run.conversation);
    runs.push(run);
    this.#chats.set(run.conversation, runs);
    this.#runs++;
  }

  /** Returns the run that begins with the next chat's first message, and that message if it is in memory. */
  take(): [Run, Message | undefined] | undefined {
    for (const conversation of this.#ready) {
      this.#ready.delete(conversation);
      const run = this.#chats.get(conversation)![0]!;
      return [run, this.#cache.get(`${run.from} ${conversation}`)];
    }
    return undefined;
  }

  /** Removes the first message of a run that was taken. */
  finish(run: Run): void {
    const key = `${run.from} ${run.conversation}`;
    const message = this.#cache.get(key);
    if (message) this.#bytes -= sizeOf(message);
    this.#cache.delete(key);
    const runs = this.#chats.get(run.conversation)!;
    if (++run.from > run.upto) {
      runs.shift();
      this.#runs--;
    }
    if (runs.length > 0) this.#ready.add(run.conversation);
    else this.#chats.delete(run.conversation);
  }
}

/** Estimates the memory of a message, whose body may be there as elements too. */
function sizeOf({ body, custom }: Message): number {
  return 2 * body.length + custom.length + 512;
}

function parse(position: string): { cursor: string; waiting: Run[] } {
  const isRun = ({ conversation, from, upto }: Run) =>
    conversation &&
    Number.isSafeInteger(from) &&
    Number.isSafeInteger(upto) &&
    from > 0 &&
    from <= upto;
  try {
    const parsed = JSON.parse(position) as ReturnType<typeof parse>;
    if (parsed.cursor && parsed.waiting.every(isRun)) return parsed;
  } catch {
    // as below
  }
  throw new QuorateError(
    "invalid",
    "the position is malformed: pass the last saved one unchanged, or none to begin now",
    "bot",
  );
}
