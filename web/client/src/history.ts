import type { Conversation } from "./conversation.js";
import { hasCode } from "./errors.js";
import type { Message } from "./gen/quorate_pb.js";
import type { CallOptions } from "./link.js";

/** The most messages that a page of history may have. */
export const maxPage = 1000;

/** Consecutive messages of a conversation, oldest first. */
export interface Span {
  messages: readonly Message[];
  /** The sequence number at which newer ones begin. Undefined: the span reaches the end. */
  newerFrom?: bigint;
  /** Whether there may be older ones. */
  more: boolean;
  /** The messages reflect the log at least up to here. */
  offset: bigint;
}

/** Reads the newest messages, or those before `newerFrom`, with a strong read, page by page, until `enough` is true of them (newest first) or none is left. */
export async function readNewest(
  conversation: Pick<Conversation, "history">,
  pageSize: number,
  enough: (messages: readonly Message[]) => boolean,
  options?: CallOptions,
  newerFrom?: bigint,
): Promise<Span> {
  const limit = Math.min(pageSize, maxPage);
  const fromSeq = newerFrom && newerFrom - 1n;
  let page = await conversation.history(
    { limit, fromSeq, atLeastOffset: 0n },
    options,
  );
  const { messages, lastOffset: offset } = page;
  while (page.more && page.nextSeq > 0n && !enough(messages)) {
    page = await conversation.history(
      { limit, fromSeq: page.nextSeq, atLeastOffset: offset },
      options,
    );
    messages.push(...page.messages);
  }
  return { messages: messages.reverse(), more: page.more, offset, newerFrom };
}

/** Reads a page from a sequence number on, and the page before it. */
export async function readAround(
  conversation: Pick<Conversation, "history">,
  pageSize: number,
  seq: bigint,
  options?: CallOptions,
): Promise<Span> {
  const limit = Math.min(pageSize, maxPage);
  const newer = await conversation.history(
    { limit, fromSeq: seq, oldestFirst: true, atLeastOffset: 0n },
    options,
  );
  const older =
    seq > 1n
      ? await conversation.history({ limit, fromSeq: seq - 1n }, options)
      : { messages: [], more: false };
  return {
    messages: [...older.messages.reverse(), ...newer.messages],
    more: older.more,
    newerFrom: newer.more ? newer.nextSeq : undefined,
    offset: newer.lastOffset,
  };
}

/** Reports whether an error means that the user may not read the conversation. */
export function isAccessLost(error: unknown): boolean {
  return hasCode(error, "not_member", "forbidden", "not_found", "gone");
}
