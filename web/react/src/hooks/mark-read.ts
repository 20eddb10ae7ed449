import { Kind, codeOf, type Action, type Message } from "@quorate/client";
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
  const { client, outbox, user, report, rights, writes } = useSession();
  return useMemo(() => {
    const sent = new Set<string>();
    let readSeq = 0n;
    // Visitors and viewers of a room have no cursor, and a policy can turn receipts off.
    const fail = (error: unknown) =>
      ["not_member", "forbidden"].includes(codeOf(error) ?? "") ||
      report(error);
    // Storing every mark would double the cost of a new message. The outbox gets those that have no connection, or lose it.
    const send = ({ name, params }: Action) => {
      const store = () => writes.add(outbox.call(name, params).catch(fail));
      if (!client.node) return store();
      const direct = new AbortController();
      const { signal } = direct;
      const stop = client.on("disconnected", () => {
        if (client.error) return;
        direct.abort();
        store();
      });
      writes.add(
        client
          .call(name, params, { signal })
          .catch((error: unknown) => signal.aborted || fail(error))
          .finally(stop),
      );
    };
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
            ? {
                name: "markThreadRead",
                params: { conversation, thread, readSeq },
              }
            : { name: "moveCursor", params: { conversation, readSeq } },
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
        const params = { conversation, ids: ids.splice(0, idsPerRequest) };
        send({ name: "sendReceipts", params });
      }
    };
  }, [client, outbox, user, report, rights, writes, conversation, thread]);
}
