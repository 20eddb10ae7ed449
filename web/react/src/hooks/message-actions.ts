import type { Message } from "@quorate/client";
import { useSession } from "./provider.js";
import { sourceOf } from "./text.js";

/** What a user can do with a message. Refusals go to the provider's `onError`. */
export interface MessageActions {
  /** Adds the user's reaction, or removes it if it is there. */
  toggleReaction: (emoji: string) => void;
  /** Makes the composer reply to the message. */
  reply: () => void;
  /** Makes the composer edit the message. */
  edit: () => void;
  /** Takes the message back for everyone. */
  recall: () => void;
  /** Deletes the message for this user. */
  hide: () => void;
  /** Pins the message for all members, or unpins it. */
  togglePin: () => void;
  /** Replaces the user's vote in a poll. */
  vote: (options: number[]) => void;
  /** Ends a streaming message. */
  stop: () => void;
}

/** Emoji that differ only in variation selectors are one reaction. */
const bare = (emoji: string) => emoji.replace(/\ufe0e|\ufe0f/g, "");

/** Returns the actions on a message. */
export function useMessageActions(
  conversation: string,
  message: Message,
): MessageActions {
  const { client, drafts, outbox, report } = useSession();
  const { id, thread, reactions } = message;
  const to = client.conversation(conversation);
  const run = (request: Promise<unknown>) => void request.catch(report);
  return {
    toggleReaction: (emoji) =>
      run(
        outbox.call("react", {
          conversation,
          id,
          emoji,
          remove: reactions.some(
            (one) => one.own && bare(one.emoji) === bare(emoji),
          ),
        }),
      ),
    reply: () =>
      drafts.update(conversation, thread, {
        replyTo: message,
        edit: undefined,
      }),
    edit: () =>
      drafts.update(conversation, thread, {
        edit: { message, text: sourceOf(message) ?? "" },
      }),
    recall: () => run(outbox.call("recallMessage", { conversation, id })),
    hide: () => run(outbox.call("hideMessages", { conversation, ids: [id] })),
    togglePin: () => run(to.call("pinMessage", { id, unpin: message.pinned })),
    vote: (options) => run(to.vote(id, options)),
    stop: () => run(to.stop(id)),
  };
}
