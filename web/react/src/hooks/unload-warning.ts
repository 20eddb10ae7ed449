import type { Outbox } from "@quorate/client";

/**
 * Has the browser ask before it unloads a page whose unsent messages are only in memory, until the
 * returned function is called. Outside a browser it does nothing.
 */
export function warnBeforeUnload(outbox: Outbox, durable: boolean): () => void {
  /** The messages that were unsent when the store last failed. */
  let unstored = new Set<string>();
  const warn = (event: Event) => event.preventDefault();
  const disarm = () => globalThis.removeEventListener?.("beforeunload", warn);
  // A permanent listener would keep the page out of Firefox's back/forward cache.
  const update = () => {
    const atRisk = outbox.unsent.some(
      ({ clientId, files }) =>
        !durable ||
        unstored.has(clientId) ||
        (files && !outbox.progress(clientId)?.stored),
    );
    if (atRisk) globalThis.addEventListener?.("beforeunload", warn);
    else disarm();
  };
  const stops = [
    outbox.subscribe(update),
    outbox.on("error", () => {
      unstored = new Set(outbox.unsent.map(({ clientId }) => clientId));
      update();
    }),
    disarm,
  ];
  return () => stops.forEach((stop) => stop());
}
