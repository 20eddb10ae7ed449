import {
  useCallback,
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
} from "react";

/**
 * Opens something in an effect, and closes it when `open` changes or the component unmounts.
 * Until the effect has run it returns undefined, never the result of an earlier `open`.
 */
export function useResource<T extends { close(): void }>(
  open: () => T,
): T | undefined {
  const [held, setHeld] = useState<{ open: () => T; resource: T }>();
  useEffect(() => {
    const resource = open();
    setHeld({ open, resource });
    return () => resource.close();
  }, [open]);
  return held?.open === open ? held.resource : undefined;
}

/** Returns a function that keeps its identity and calls the latest `callback`. Do not call it while rendering. */
export function useStable<A extends unknown[], R>(
  callback: (...args: A) => R,
): (...args: A) => R {
  const latest = useRef(callback);
  useLayoutEffect(() => {
    latest.current = callback;
  });
  return useCallback((...args) => latest.current(...args), []);
}

/** Runs a request whenever `load` changes, and aborts the one before. */
export function useRequest<T>(
  load: (signal: AbortSignal) => Promise<T> | undefined,
): { value?: T; error?: Error } {
  const [result, setResult] = useState<{
    load: unknown;
    value?: T;
    error?: Error;
  }>();
  useEffect(() => {
    const request = new AbortController();
    load(request.signal)?.then(
      (value) => request.signal.aborted || setResult({ load, value }),
      (error: Error) => request.signal.aborted || setResult({ load, error }),
    );
    return () => request.abort();
  }, [load]);
  return result?.load === load ? result : {};
}

/** Stands in for the `subscribe` of a resource that is not open yet. */
export const subscribeToNothing = () => () => {};
