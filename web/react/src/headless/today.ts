import { useEffect, useState } from "react";
import { dayOf } from "../formats.js";

/** A timer stands still while the device sleeps, and the clock or the time zone may be changed. */
const maxWaitMillis = 60_000;

/** Returns the number of the present day, as `dayOf` counts, and renders at midnight. */
export function useToday(
  onWake?: (listener: () => void) => () => void,
): number {
  const [today, setToday] = useState(() => dayOf(Date.now()));
  useEffect(() => {
    let timer: ReturnType<typeof setTimeout>;
    const check = () => {
      const now = Date.now();
      const wait = new Date(now).setHours(24, 0, 0, 0) - now;
      setToday(dayOf(now));
      clearTimeout(timer);
      timer = setTimeout(check, Math.min(wait, maxWaitMillis));
    };
    check();
    const stop = onWake?.(check);
    return () => {
      clearTimeout(timer);
      stop?.();
    };
  }, [onWake]);
  return today;
}
