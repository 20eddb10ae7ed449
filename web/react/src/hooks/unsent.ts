import {
  Kind,
  type Draft,
  type Info,
  type Message,
  type Unsent,
} from "@quorate/client";
import { useCallback, useMemo, useSyncExternalStore } from "react";
import { Cell } from "./cell.js";
import { useSession } from "./provider.js";
import { subscribeToNothing, useResource } from "./resource.js";
import type { Session } from "./session.js";

/** An acknowledgement can arrive before its message. The row stays for up to this long, so that it does not blink. */
const lingerMillis = 3000;
/** How many of the newest messages are searched for the stored copy of an unsent one. */
const searchDepth = 2000;

const none: readonly Unsent[] = [];

function watchOutbox(session: Session, conversation: string, thread: string) {
  const shown = new Cell(none);
  const lingering = new Map<Unsent, ReturnType<typeof setTimeout>>();
  let pending = none;
  const update = () => {
    const before = pending;
    pending = session.outbox.unsent.filter(
      (one) =>
        one.conversation === conversation &&
        (one.draft.thread ?? "") === thread,
    );
    const ids = new Set(pending.map((one) => one.clientId)).add(
      session.discarded,
    );
    for (const one of before)
      if (!ids.has(one.clientId) && !one.failure)
        lingering.set(
          one,
          setTimeout(() => {
            lingering.delete(one);
            update();
          }, lingerMillis),
        );
    const all = [...lingering.keys(), ...pending];
    const old = shown.get();
    if (all.length !== old.length || all.some((one, i) => one !== old[i]))
      shown.set(all);
  };
  const stop = session.outbox.subscribe(update);
  update();
  return {
    shown,
    arrived: new WeakSet<Unsent>(),
    close() {
      stop();
      for (const timer of lingering.values()) clearTimeout(timer);
    },
  };
}

/** Returns the outbox's messages for a conversation or thread, without those that `messages` has. */
export function useUnsent(
  conversation: string,
  thread: string,
  messages: readonly Message[],
): readonly Unsent[] {
  const session = useSession();
  const watch = useResource(
    useCallback(
      () => watchOutbox(session, conversation, thread),
      [session, conversation, thread],
    ),
  );
  const unsent = useSyncExternalStore(
    watch?.shown.subscribe ?? subscribeToNothing,
    () => watch?.shown.get() ?? none,
  );
  return useMemo(() => {
    if (unsent.length === 0) return none;
    const ids = new Set(
      messages
        .slice(-searchDepth)
        .filter(({ from }) => from === session.user)
        .map(({ clientId }) => clientId),
    );
    // A message that is recalled or deleted right after it has arrived must not come back as unsent.
    for (const one of unsent)
      if (ids.has(one.clientId)) watch?.arrived.add(one);
    return unsent.filter((one) => !watch?.arrived.has(one));
  }, [unsent, messages, session, watch]);
}

/** Follows the upload of an unsent message's files, from 0 to 1. It is undefined while no upload runs. */
export function useUploadProgress(clientId: string): number | undefined {
  const { outbox } = useSession();
  return useSyncExternalStore(outbox.subscribe, () => {
    const progress = outbox.progress(clientId);
    return progress && progress.bytes / (progress.total || 1);
  });
}

/** Reports whether messages in a conversation may ask for read receipts. */
export function allowsReceipts({ kind, policy }: Info): boolean {
  return kind !== Kind.ROOM && !!policy?.receipts;
}

/** Returns what a refused reply must drop, if its original may have been edited or removed while the user wrote. */
function staleReplyFields(draft: Draft, code?: string): Draft {
  if (draft.replyTo && (code === "not_found" || code === "gone"))
    return { replyTo: "", quote: "" };
  return draft.quote && (code === "invalid" || code === "limit")
    ? { quote: "" }
    : {};
}

/** What a user can do with an unsent message. */
export interface UnsentActions {
  /** Sends a refused message again, without a quote, a reply or a request for receipts that would be refused again. */
  retry: () => void;
  /** Forgets the message, and cancels its upload. */
  discard: () => void;
}

/** Returns the actions on an unsent message. */
export function useUnsentActions({
  clientId,
  conversation,
  draft,
  failure,
}: Unsent): UnsentActions {
  const session = useSession();
  const { client, outbox, report } = session;
  const discard = () => {
    session.discarded = clientId;
    void outbox.discard(clientId);
  };
  const retry = async () => {
    const changes: Draft =
      draft.askReceipts &&
      !allowsReceipts(await client.conversation(conversation).info())
        ? { askReceipts: false }
        : staleReplyFields(draft, failure?.code);
    return outbox.retry(clientId, changes);
  };
  return { retry: () => void retry().catch(report), discard };
}
