import { create } from "@bufbuild/protobuf";
import {
  MessageSchema,
  withAccessors,
  type Message,
  type Unsent,
} from "@quorate/client";
import { useFeatures } from "../hooks/features.js";
import { sourceOf } from "../hooks/text.js";
import { useSession } from "../hooks/provider.js";
import { useIsTyped } from "../hooks/typed.js";

function draftMessage(
  { clientId, conversation, draft }: Unsent,
  from: string,
): Message {
  const { body, contentType, elements, mentions, mentionAll, custom, thread } =
    draft;
  return create(MessageSchema, {
    ...{ body, contentType, elements, mentions, mentionAll, custom },
    ...{ conversation, thread, clientId, from },
  });
}

const messages = new WeakMap<Unsent, Message>();

/**
 * Returns an unsent message in the form of a sent one, so that one component can show both. It has no `id` and no
 * `seq`. Its first elements stand for its files, and have only their names and sizes. A poll is its question.
 */
export function unsentMessage(unsent: Unsent, user: string): Message {
  const known = messages.get(unsent);
  if (known) return known;
  const { draft, files = [], millis } = unsent;
  const { replyTo: id, quote, poll, forwarded } = draft;
  const plain = draftMessage(unsent, user);
  const message = withAccessors(
    create(MessageSchema, {
      ...plain,
      $typeName: undefined,
      elements: poll
        ? [{ what: { case: "text", value: poll.question ?? "" } }]
        : [
            ...files.map(({ name, size }) => ({
              what: {
                case: "file" as const,
                value: { name, size: BigInt(size) },
              },
            })),
            ...plain.elements,
          ],
      reply: id ? { id, quote } : undefined,
      forwarded,
      timestampMillis: BigInt(Math.round(millis)),
    }),
  );
  messages.set(unsent, message);
  return message;
}

/** Returns a function that makes the composer edit an unsent message, unless that has no text of the user's. */
export function useEditUnsent(unsent: Unsent): (() => void) | undefined {
  const { user, drafts } = useSession();
  const isTyped = useIsTyped();
  const { conversation, draft, files } = unsent;
  const { edit } = useFeatures(conversation);
  const text = sourceOf(draft) ?? "";
  if (!edit || draft.poll || isTyped(draft) || !(text || files))
    return undefined;
  return () =>
    drafts.update(conversation, draft.thread ?? "", {
      edit: { message: draftMessage(unsent, user), text },
    });
}
