import type { Message } from "@quorate/client";
import { useEffect, useRef, type RefObject } from "react";
import { isAway, onAwayChange } from "../attention.js";
import { useClient } from "../hooks/index.js";
import { useStable } from "../hooks/resource.js";

/** A message that is sent this long after the user's return shows that they have caught up. */
const catchUpMillis = 2000;

/** The time in which the user was away or disconnected. */
interface Absence {
  /** The first sequence number that the user can have missed. */
  seq: bigint;
  /** By the cluster's clock. Infinity while it lasts. */
  endMillis: number;
}

/** Tracks the user's latest absence, so that the list does not scroll past what they have missed. A room also scrolls on in a window without the focus. */
export function useAbsence(
  messages: readonly Message[],
  room: boolean,
): RefObject<Absence | undefined> {
  const client = useClient();
  const absence = useRef<Absence>(undefined);
  const newest = messages.at(-1);
  const update = useStable(() => {
    const lasts = absence.current?.endMillis === Infinity;
    const away = (room ? document.hidden : isAway()) || !client.node;
    if (away && !lasts && newest)
      absence.current = { seq: newest.seq + 1n, endMillis: Infinity };
    if (!away && lasts) absence.current!.endMillis = client.serverMillis;
  });
  useEffect(() => {
    const stops = [
      client.on("connected", update),
      client.on("disconnected", update),
      onAwayChange(update),
    ];
    return () => stops.forEach((stop) => stop());
  }, [client, update]);
  useEffect(() => {
    if (
      newest &&
      absence.current &&
      newest.timestampMillis > absence.current.endMillis + catchUpMillis
    )
      absence.current = undefined;
    if (isAway()) update(); // the list may have been opened in a hidden page
  }, [newest, update]);
  return absence;
}
