import type { Client, Message } from "@quorate/client";

/** A timer stands still while the device sleeps, so a long wait is checked again after this time. */
const maxWaitMillis = 30_000;

const endOf = (message?: Message) =>
  Number(message?.disappearsMillis ?? 0) || Infinity;

/** Reports whether a disappearing message's time is over. */
export function hasDisappeared(client: Client, message?: Message): boolean {
  return endOf(message) <= client.serverMillis;
}

/** Calls back once, when the first of some messages disappears, also while offline. Returns a function that cancels it. */
export function onDisappear(
  client: Client,
  messages: readonly (Message | undefined)[],
  callback: () => void,
): () => void {
  const end = Math.min(...messages.map(endOf));
  let timer: ReturnType<typeof setTimeout> | undefined;
  const wait = () => {
    timer = setTimeout(
      () => (client.serverMillis < end ? wait() : callback()),
      Math.min(end - client.serverMillis, maxWaitMillis),
    );
  };
  if (end < Infinity) wait();
  return () => clearTimeout(timer);
}
