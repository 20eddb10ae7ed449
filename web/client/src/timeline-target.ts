import { nearest } from "./by-seq.js";
import type { Conversation } from "./conversation.js";
import { QuorateError } from "./errors.js";
import type { Message } from "./gen/quorate_pb.js";
import type { Span } from "./history.js";
import type { CallOptions } from "./link.js";
import type { ThreadFilter } from "./threads.js";

/** Where a timeline opens: at a message, or at a sequence number, which no message needs to have. */
export type TimelineTarget = { id: string } | { seq: bigint };

/** Throws `invalid` unless the value is a target. */
export function requireTarget(target: TimelineTarget): void {
  const { id, seq } = { ...target } as Partial<Message>;
  if (typeof id !== "string" && !(typeof seq === "bigint" && seq >= 0n))
    throw new QuorateError(
      "invalid",
      "the target must be { id: string } or { seq: bigint }",
    );
}

const idOf = (target: TimelineTarget) => (target as Partial<Message>).id;

/** Returns the target's message, if the span covers it. */
export function findTarget(
  {
    messages,
    more,
    moreNewer,
  }: Pick<Span, "messages" | "more"> & { moreNewer?: boolean },
  target: TimelineTarget,
): Message | undefined {
  const id = idOf(target);
  if (id !== undefined) return messages.find((message) => message.id === id);
  const { seq } = target as Message;
  const found = nearest(messages, seq);
  if (!found || (moreNewer && seq > found.seq)) return undefined;
  return more && seq < messages[0]!.seq ? undefined : found;
}

/** Returns the target's sequence number, if the filter has such a message. A root stands for replies that are left out. */
export async function resolveTarget(
  conversation: Conversation,
  filter: ThreadFilter,
  target: TimelineTarget,
  options?: CallOptions,
): Promise<bigint | undefined> {
  const id = idOf(target);
  if (id === undefined) return (target as Message).seq;
  const [found] = (
    await conversation.call("getMessages", { ids: [id] }, options)
  ).messages;
  if (found?.thread && filter.withoutReplies)
    return resolveTarget(conversation, {}, { id: found.thread }, options);
  return !filter.thread || found?.thread === filter.thread
    ? found?.seq
    : undefined;
}

/** The error for a target that `resolveTarget` does not find. */
export function noSuchMessage(): QuorateError {
  return new QuorateError("not_found", "the timeline has no such message");
}
