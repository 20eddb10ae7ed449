import {
  communityOf,
  type Cursor,
  type Member,
  type Message,
} from "@quorate/client";
import { useEffect, useState } from "react";
import { followLog } from "./follow-log.js";
import { useSession } from "./provider.js";
import { Throttle } from "./throttle.js";

const reloadMillis = 1000;
/** Larger groups are not followed, even if their policy keeps receipts. */
const maxMembers = 100;

type Recipient = Pick<Member, "user" | "joinedOffset"> & { seq: bigint };

/**
 * Returns a function that reports whether one of the user's messages has reached every member whom it was sent to.
 * It reports false for "", and where the cluster keeps no delivery receipts: in topics, rooms and large groups.
 */
export function useDelivered(
  conversation: string,
): (message: Message) => boolean {
  const { client, user, report } = useSession();
  const [known, setKnown] = useState({
    conversation,
    recipients: [] as Recipient[],
  });
  useEffect(() => {
    if (!conversation || communityOf(conversation)) return;
    const mounted = new AbortController();
    const { signal } = mounted;
    const reached = new Map<string, bigint>();
    let others: Member[] = [];
    // An event can overtake a response, and cursors only move forward.
    const take = (
      cursors: Pick<Cursor, "user" | "readSeq" | "deliveredSeq">[],
    ) => {
      for (const { user, readSeq, deliveredSeq } of cursors)
        for (const seq of [readSeq, deliveredSeq])
          if (seq >= (reached.get(user) ?? 0n)) reached.set(user, seq);
      const recipients = others.map(({ user, joinedOffset }) => ({
        user,
        joinedOffset,
        seq: reached.get(user) ?? 0n,
      }));
      setKnown({ conversation, recipients });
    };
    let large = false;
    const load = async () => {
      // A member who has received nothing has no cursor.
      const [{ members, next }, { cursors }] = await Promise.all([
        client.call(
          "listMembers",
          { conversation, limit: maxMembers },
          { signal },
        ),
        client.call("getCursors", { conversation }, { signal }),
      ]);
      large = !!next;
      others = large ? [] : members.filter((one) => one.user !== user);
      take(cursors);
    };
    // After a failure, the messages still show as sent.
    const reload = new Throttle(
      () => void (large || load().catch(() => {})),
      reloadMillis,
    );
    const stops = [
      client.on("connected", reload.request),
      client.on("cursor", (moved) => {
        if (moved.conversation === conversation && moved.user !== user)
          take([moved]);
      }),
    ];
    followLog(client, conversation, signal, reload.request, ({ what }) => {
      if (/^(members|banned)/.test(what.case ?? "")) reload.request();
    }).catch(report);
    return () => {
      mounted.abort();
      reload.cancel();
      for (const stop of stops) stop();
    };
  }, [client, user, report, conversation]);
  return ({ from, offset, seq, targets }) => {
    if (from !== user || known.conversation !== conversation) return false;
    const audience = known.recipients.filter(
      (one) =>
        one.joinedOffset < offset &&
        (targets.length === 0 || targets.includes(one.user)),
    );
    return audience.length > 0 && audience.every((one) => one.seq >= seq);
  };
}
