import { Kind, type Message } from "@quorate/client";
import { useMemo } from "react";
import { useSession } from "./provider.js";

const idsPerRequest = 100;
/** Past this many remembered receipts, some may be sent twice, which is harmless. */
const maxRemembered = 10_000;

/**
 * Returns a function to call with the messages that are on screen. It sends a read receipt for each
 * that asks for one, and moves the user's read cursor to the newest. Repeated calls cost nothing.
 */
export function useMarkRead(
  conversation: string,
  thread?: string,
): (messages: readonly Message[]) => void {
  const { outbox, user, report, rights, writes } = useSession();
  return useMemo(() => {
    const sent = new Set<string>();
    let readSeq = 0n;
    const send = (call: Promise<unknown>) => writes.add(call.catch(report));
    return (messages) => {
      // Each viewer of a busy room would send a request a second, in vain.
      if (rights.get(conversation).info?.kind === Kind.ROOM) return;
      const newest = messages.reduce(
        (max, { seq }) => (seq > max ? seq : max),
        readSeq,
      );
      if (newest > readSeq) {
        readSeq = newest;
        send(
          thread
            ? outbox.call("markThreadRead", { conversation, thread, readSeq })
            : outbox.call("moveCursor", { conversation, readSeq }),
        );
      }
      if (sent.size > maxRemembered) sent.clear();
      const ids = messages
        .filter(
          (one) =>
            one.asksReceipts &&
            !one.recalled &&
            one.from !== user &&
            !sent.has(one.id),
        )
        .map(({ id }) => id);
      for (const id of ids) sent.add(id);
      while (ids.length > 0) {
        const receipts = { conversation, ids: ids.splice(0, idsPerRequest) };
        send(outbox.call("sendReceipts", receipts));
      }
    };
  }, [outbox, user, report, rights, writes, conversation, thread]);
}
