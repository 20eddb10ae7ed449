import { useEffect, useState, useSyncExternalStore } from "react";
import { useSession } from "../hooks/provider.js";

/** A failover is over before the banner would move the page. */
const bannerDelayMillis = 2000;
const toastMillis = 10_000;

/** Reports whether the client has waited for a node long enough to say so. */
export function useOverdue(waiting: boolean): boolean {
  const [overdue, setOverdue] = useState(false);
  useEffect(() => {
    if (!waiting) return setOverdue(false);
    const timer = setTimeout(() => setOverdue(true), bannerDelayMillis);
    return () => clearTimeout(timer);
  }, [waiting]);
  return overdue;
}

/** Follows the latest failure of an action or of background work, for as long as it is shown. */
export function useLatestError(): { error?: Error; dismiss: () => void } {
  const { error: latest } = useSession();
  const error = useSyncExternalStore(latest.subscribe, latest.get);
  useEffect(() => {
    if (!error) return;
    const timer = setTimeout(() => latest.set(undefined), toastMillis);
    return () => clearTimeout(timer);
  }, [latest, error]);
  return { error, dismiss: () => latest.set(undefined) };
}
