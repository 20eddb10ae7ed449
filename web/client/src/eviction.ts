import { codeOf } from "./errors.js";
import type { Store, Tables } from "./store.js";

/** Returns the stored timelines, the least recently opened first. Those with a `size` may lack their messages. */
export async function readIndex(store: Store): Promise<Tables["timelines"][]> {
  const records = await (store.timelineIndex?.() ?? store.all("timelines"));
  return records
    .map((one) => ({ conversation: one.messages.at(-1)?.conversation, ...one }))
    .sort((a, b) => (a.opened ?? 0) - (b.opened ?? 0));
}

/** Writes something that the cluster does not have. While the store is full, it deletes cached timelines, and at last the chat list. */
export async function makingRoom<R>(
  store: Store,
  write: () => Promise<R>,
): Promise<R> {
  let cached: Tables["timelines"][] | undefined;
  for (let listed = true; ;) {
    try {
      return await write();
    } catch (error) {
      // Platforms share no code for this. Another failure must not cost the user their cache.
      if (!listed || !/full|quota|space/i.test(codeOf(error) ?? String(error)))
        throw error;
      const oldest = (cached ??= await readIndex(store)).shift();
      listed = !!oldest;
      await (oldest
        ? store.delete("timelines", oldest.conversation ?? "")
        : store.delete("chats", "list"));
    }
  }
}
