import type { Client } from "./client.js";
import type { Chat, Message } from "./gen/quorate_pb.js";

/** Timers overflow after 24 days, and may stand still while a device sleeps. */
const maxDelayMillis = 5000;

/** Reports whether a message's time is over. */
export function isDue(message: Message | undefined, client: Client): boolean {
  return nextDue([message]) <= client.serverMillis;
}

/** Returns when the first of some messages disappears, or Infinity. */
export function nextDue(messages: readonly (Message | undefined)[]): number {
  return messages.reduce(
    (first, message) =>
      message?.disappearsMillis
        ? Math.min(first, Number(message.disappearsMillis))
        : first,
    Infinity,
  );
}

/** Drops the messages whose time is over, and the quotes of them. */
export function withoutDue(
  messages: readonly Message[],
  client: Client,
): readonly Message[] {
  if (nextDue(messages) > client.serverMillis) return messages;
  const gone = new Set(
    messages.filter((one) => isDue(one, client)).map(({ seq }) => seq),
  );
  return messages
    .filter(({ seq }) => !gone.has(seq))
    .map((one) =>
      one.reply && gone.has(one.reply.seq)
        ? { ...one, reply: { ...one.reply, quote: "" } }
        : one,
    );
}

/** Empties a preview whose time is over. With a connection, the cluster then sends the right one. */
export function withoutDuePreview(chat: Chat, client: Client): Chat {
  return isDue(chat.last, client) ? { ...chat, last: undefined } : chat;
}

/** Calls back at a time of the cluster's clock, with or without a connection, until the signal aborts or the client ends. */
export class DueTimer {
  #timer?: ReturnType<typeof setTimeout>;

  constructor(
    private readonly client: Client,
    private readonly signal: AbortSignal,
    private readonly onDue: () => void,
  ) {
    const stop = () => clearTimeout(this.#timer);
    signal.addEventListener("abort", stop);
    signal.addEventListener("abort", client.on("ended", stop));
  }

  /** Replaces the time. Infinity is never. */
  set(millis: number): void {
    clearTimeout(this.#timer);
    if (millis === Infinity || this.signal.aborted || this.client.error) return;
    const left = () => Math.max(millis - this.client.serverMillis, 0);
    this.#timer = setTimeout(
      () => (left() > 0 ? this.set(millis) : this.onDue()),
      Math.min(left(), maxDelayMillis),
    );
  }
}
