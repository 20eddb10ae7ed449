import type { Draft, Message, Scheduled } from "@quorate/client";
import { useCallback, useEffect } from "react";
import { usePages } from "../pages.js";
import { useSession } from "../provider.js";
import { mentionedBy, withText } from "./content.js";
import { MemberDirectory } from "./member-directory.js";

/** The user's scheduled messages in a conversation. The functions reject if the cluster refuses. */
export interface ScheduledMessages {
  /** Pending and failed ones, the earliest first. */
  scheduled: readonly Scheduled[];
  loading: boolean;
  error?: Error;
  /** Changes the time or the text, and tries a failed message again. */
  change: (one: Scheduled, to: { at?: Date; text?: string }) => Promise<void>;
  sendNow: (one: Scheduled) => Promise<void>;
  cancel: (one: Scheduled) => Promise<void>;
}

/** A change replaces the whole message, so it repeats these. */
function fieldsBesideText(message: Message): Draft {
  const { clientId, custom, targets, thread, reply, disappearsMillis } =
    message;
  const { uncounted, unlisted, extensible, forwarded, priority, platform } =
    message;
  const lifetime =
    disappearsMillis && disappearsMillis - message.timestampMillis;
  return {
    ...{ clientId, custom, targets, thread, priority, platform },
    ...{ uncounted, unlisted, extensible, forwarded },
    replyTo: reply?.id,
    quote: reply?.quote,
    askReceipts: message.asksReceipts,
    disappearSeconds: Number(lifetime / 1000n),
  };
}

/** Follows the user's scheduled messages in a conversation, or only those for one of its threads. */
export function useScheduled(
  conversation: string,
  thread = "",
): ScheduledMessages {
  const session = useSession();
  const { client, userLog } = session;
  const { items, loading, error, reload } = usePages(
    useCallback(
      async (_: string, signal: AbortSignal) => {
        const all = await client
          .conversation(conversation)
          .scheduled({ signal });
        const items = all.filter(
          ({ message }) => !thread || message?.thread === thread,
        );
        return { items, next: "" };
      },
      [client, conversation, thread],
    ),
  );
  useEffect(
    () =>
      userLog.subscribe((what) => {
        if (
          !what ||
          (what.case === "scheduleChanged" &&
            what.value.conversation === conversation)
        )
          reload();
      }),
    [userLog, conversation, reload],
  );
  const to = client.conversation(conversation);
  const rewritten = async (message: Message, text: string): Promise<Draft> => {
    const directory = new MemberDirectory(client, conversation);
    await directory.loaded;
    const rights = session.rights.get(conversation);
    return {
      ...fieldsBesideText(message),
      ...withText(session, message, text, (mentions) =>
        mentionedBy({ text, mentions }, rights, directory),
      ),
    };
  };
  const change: ScheduledMessages["change"] = async (
    { scheduledId, message },
    { at, text },
  ) => {
    await to.call("scheduleMessage", {
      scheduledId,
      sendMillis: at && BigInt(at.getTime()),
      message: text === undefined ? undefined : await rewritten(message!, text),
    });
  };
  return {
    scheduled: items,
    loading,
    error,
    change,
    sendNow: (one) => change(one, { at: new Date(client.serverMillis) }),
    async cancel({ scheduledId }) {
      await to.call("cancelScheduled", { scheduledId });
    },
  };
}
