// Binary search in messages that are ordered oldest first.
import type { Message } from "./gen/quorate_pb.js";

/** Returns the index of the first message at or after a sequence number, or the length. */
function lowerBound(messages: readonly Message[], seq: bigint): number {
  let [low, high] = [0, messages.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (messages[middle]!.seq < seq) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** Returns the first message at or after a sequence number, or else the last one. */
export function nearest(
  messages: readonly Message[],
  seq: bigint,
): Message | undefined {
  return messages[lowerBound(messages, seq)] ?? messages.at(-1);
}

/** Returns the index of the message with a sequence number, or -1. */
export function indexOfSeq(messages: readonly Message[], seq: bigint): number {
  const index = lowerBound(messages, seq);
  return messages[index]?.seq === seq ? index : -1;
}
