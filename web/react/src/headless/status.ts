import { StreamEnd, type Message, type Receipt } from "@quorate/client";
import type { AllStrings } from "../locales/en.js";

/** How far one of the user's own messages has come. */
export interface MessageStatus {
  state: "sent" | "delivered" | "seen";
  label: string;
  /** How many have read it, if it has several readers and at least one has. */
  count?: number;
}

/** Returns what the ticks of an own message say. */
export function statusOf(
  { receipt, delivered }: { receipt?: Receipt; delivered?: boolean },
  strings: AllStrings,
): MessageStatus {
  const { read = 0, audience = 0 } = receipt ?? {};
  if (read === 0) {
    const state = delivered ? "delivered" : "sent";
    return { state, label: strings[state] };
  }
  return {
    state: "seen",
    label: audience === 1 ? strings.seen : strings.seenBy(read, audience),
    count: audience > 1 ? read : undefined,
  };
}

/** Returns "Edited", "Stopped" or "". The end of a stream is stored as an edit, but is not shown as one. */
export function noteOf(
  { recalled, streaming, streamEnd, editedMillis }: Message,
  strings: AllStrings,
): string {
  if (recalled || streaming) return "";
  if (streamEnd) return streamEnd === StreamEnd.FINISHED ? "" : strings.stopped;
  return editedMillis > 0n ? strings.edited : "";
}
