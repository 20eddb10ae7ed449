import { useEffect, useSyncExternalStore } from "react";
import { useSession } from "./provider.js";

/**
 * Like `useState`, for plain data that survives a reload. Components with the same key share it. It is undefined
 * until the store has been read, and setting undefined deletes it.
 */
export function useStored<T>(
  key: string,
): [T | undefined, (change: (old?: T) => T | undefined) => void] {
  const { records, report } = useSession();
  const { shown } = records;
  useEffect(() => {
    if (shown.get().has(key)) return;
    records.get(key).then((value) => {
      if (!shown.get().has(key))
        shown.set(new Map(shown.get()).set(key, value));
    }, report);
  }, [records, shown, key, report]);
  const get = () => shown.get().get(key) as T | undefined;
  return [
    useSyncExternalStore(shown.subscribe, get),
    (change) => {
      const value = change(get());
      shown.set(new Map(shown.get()).set(key, value));
      records.set(key, value).catch(report);
    },
  ];
}
