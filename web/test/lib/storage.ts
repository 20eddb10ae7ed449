import type { KeyValueStorage } from "../../client/src/key-value-store.js";

/** An asynchronous storage over a map. After `writes` writes it never answers again, as if the app had crashed. */
export function storageOver(
  disk: Map<string, string>,
  writes = Infinity,
): KeyValueStorage {
  const write = (change: () => unknown) =>
    writes-- > 0 ? Promise.resolve().then(change) : new Promise(() => {});
  return {
    getItem: (key) => Promise.resolve(disk.get(key) ?? null),
    getAllKeys: () => Promise.resolve([...disk.keys()].reverse()),
    setItem: (key, value) => write(() => disk.set(key, value)),
    removeItem: (key) => write(() => disk.delete(key)),
  };
}
