import { useEffect, useReducer } from "react";

/** A timer stands still while the device sleeps, so a long wait is checked again after this time. */
const maxWaitMillis = 30_000;

/** Reports whether a time by the device's clock has passed, and renders when it does. */
export function useHasPassed(millis: number): boolean {
  const [checks, check] = useReducer((count: number) => count + 1, 0);
  const passed = Date.now() >= millis;
  useEffect(() => {
    if (passed || millis === Infinity) return;
    const wait = Math.min(millis - Date.now(), maxWaitMillis);
    const timer = setTimeout(check, wait);
    return () => clearTimeout(timer);
  }, [millis, passed, checks]);
  return passed;
}
