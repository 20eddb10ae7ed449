import type { Store, Tables } from "@quorate/client";

const maxStoredMessages = 50;
const pauseMillis = 1000;

/**
 * Wraps the store of the chat list and the timelines, which write their whole record at each change.
 * That would cost more than rendering a new message. So it keeps one page of each timeline, and writes
 * each record at most once a second. Nothing is written after `isClosed`, when the app may have cleared the store.
 */
export function viewStore(store: Store, isClosed: () => boolean): Store {
  return {
    get: (table, key) => store.get(table, key),
    all: (table) => store.all(table),
    delete: (table, key) => store.delete(table, key),
    clear: () => store.clear(),
    async put(table, key, record) {
      if (isClosed()) return;
      const messages =
        table === "timelines" ? (record as Tables["timelines"]).messages : [];
      await store.put(
        table,
        key,
        messages.length > maxStoredMessages
          ? {
              ...record,
              messages: messages.slice(-maxStoredMessages),
              more: true,
            }
          : record,
      );
      // While a write is pending, a view keeps only its newest state for the next one.
      await new Promise((resolve) => setTimeout(resolve, pauseMillis));
    },
  };
}
