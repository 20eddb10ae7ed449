import type { Chat, LogBatch, Message, Welcome } from "./gen/quorate_pb.js";
import type { Link } from "./link.js";

/** How many conversations one request can name. */
const maxReceipts = 100;

/**
 * Gathers delivery receipts, and sends them together. A refused one is not retried:
 * the next message, or the next reset of the chat list, makes up for it.
 */
export class Deliveries {
  /** Of the latest session. It names the user, and says how long to gather. */
  welcome?: Welcome;
  readonly #pending = new Map<string, bigint>();
  /** The conversations that keep no receipts. */
  readonly #unkept = new Set<string>();
  #timer?: ReturnType<typeof setTimeout>;

  constructor(private readonly link: Link) {}

  note(message?: Message, id = message?.conversation): void {
    const delay = this.welcome?.receiptDelayMillis;
    if (!delay || !id || !message || this.#unkept.has(id)) return;
    if (message.from === this.welcome?.user) return;
    if (message.seq <= (this.#pending.get(id) ?? 0n)) return;
    this.#pending.set(id, message.seq);
    this.#timer ??= setTimeout(() => this.#send(), delay);
  }

  noteBatch({ log, entries }: LogBatch): void {
    for (const { what } of entries)
      if (what.case === "message") this.note(what.value, log?.conversation);
  }

  /** What was read was delivered, and needs no receipt. */
  noteChats(chats: readonly Chat[]): void {
    for (const { conversation, last, readSeq } of chats)
      if (last && last.seq > readSeq) this.note(last, conversation);
      else if ((this.#pending.get(conversation) ?? 0n) <= readSeq)
        this.#pending.delete(conversation);
  }

  end(): void {
    this.welcome = undefined;
    clearTimeout(this.#timer);
  }

  #send(): void {
    const all = [...this.#pending];
    this.#pending.clear();
    this.#timer = undefined;
    while (all.length > 0) {
      const seqs = Object.fromEntries(all.splice(0, maxReceipts));
      this.link.call("markDelivered", { seqs }, { giveUp: () => true }).then(
        ({ skipped }) => skipped.forEach((s) => this.#unkept.add(s.subject)),
        () => undefined,
      );
    }
  }
}
