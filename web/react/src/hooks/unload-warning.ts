import type { Session } from "./session.js";

/** Losing these is not worth a question. */
const readMarks = ["moveCursor", "markThreadRead", "sendReceipts"];

/**
 * Has the browser ask before it unloads a page whose unsent messages, actions, forwards or attached files
 * are only in memory, until the returned function is called. Outside a browser it does nothing.
 */
export function warnBeforeUnload(
  {
    outbox,
    edits,
    forwards,
    pendingFiles: { all: attached },
  }: Pick<Session, "outbox" | "edits" | "forwards" | "pendingFiles">,
  durable: boolean,
): () => void {
  /** The messages that were unsent when the store last failed. */
  let unstored = new Set<string>();
  const warn = (event: Event) => event.preventDefault();
  const disarm = () => globalThis.removeEventListener?.("beforeunload", warn);
  // A permanent listener would keep the page out of Firefox's back/forward cache.
  const update = () => {
    const atRisk =
      forwards.get() > 0 ||
      (!durable && edits.get().length > 0) ||
      (!durable &&
        outbox.actions.some(({ name }) => !readMarks.includes(name))) ||
      attached
        .get()
        .some(({ stored, status }) => !stored && status !== "lost") ||
      outbox.unsent.some(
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
    attached.subscribe(update),
    edits.subscribe(update),
    forwards.subscribe(update),
    outbox.on("error", () => {
      unstored = new Set(outbox.unsent.map(({ clientId }) => clientId));
      update();
    }),
    disarm,
  ];
  update();
  return () => stops.forEach((stop) => stop());
}
