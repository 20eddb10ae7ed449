import type { Store } from "@quorate/client";

/** Wraps the store of the chat list and the timelines. Nothing is written after `isClosed`, when the app may have cleared the store. */
export function viewStore(store: Store, isClosed: () => boolean): Store {
  return {
    get: (table, key) => store.get(table, key),
    all: (table) => store.all(table),
    delete: (table, key) => store.delete(table, key),
    clear: () => store.clear(),
    timelineIndex: store.timelineIndex?.bind(store),
    freeBytes: store.freeBytes?.bind(store),
    async put(table, key, record) {
      if (!isClosed()) await store.put(table, key, record);
    },
  };
}
