import { useEffect, useState } from "react";
import type { Api, ApiError } from "./api.js";
import { useApi } from "./session.js";

/** The state of a read. After a transient error, `data` is the last response, received `at`. */
export interface Query<T> {
  data?: T;
  at?: number;
  error?: ApiError;
}

interface QueryOptions {
  /** Makes the read a POST. */
  body?: unknown;
  user?: string;
  /** The polling interval in milliseconds. */
  every?: number;
  /** Keeps the response when the page is refreshed. */
  unchanging?: boolean;
  /** Accepts a response that has skipped some users or files. */
  partial?: boolean;
}

const retryMillis = 2000;
const timeoutMillis = 20_000;
const changes = new EventTarget();

/** Repeats all reads on the page. */
export function refresh(): void {
  changes.dispatchEvent(new Event("change"));
}

/** Reads a route, and retries transient errors. A hidden tab sends nothing, and nor does an empty path. */
export function useQuery<T>(
  path: string,
  { body, user, every, unchanging, partial }: QueryOptions = {},
): Query<T> {
  const api = useApi();
  const json = body === undefined ? "" : JSON.stringify(body);
  const request = JSON.stringify([path, json, user]);
  const [state, setState] = useState<{
    api: Api;
    request: string;
    query: Query<T>;
  }>();

  useEffect(() => {
    if (!path) return;
    let query: Query<T> = {};
    let timer: number | undefined;
    let current: AbortController | undefined;
    const stop = () => {
      clearTimeout(timer);
      current?.abort();
    };
    const start = () => {
      stop();
      current = new AbortController();
      if (document.hidden) timer = setTimeout(start, 500);
      else void read(current.signal);
    };
    const read = async (stopped: AbortSignal) => {
      let next: Query<T>;
      try {
        const signal = AbortSignal.any([
          stopped,
          AbortSignal.timeout(timeoutMillis),
        ]);
        next = {
          data: await api.call<T>(
            json ? "POST" : "GET",
            path,
            json ? JSON.parse(json) : undefined,
            { user, signal, partial },
          ),
          at: Date.now(),
        };
      } catch (cause) {
        const error = cause as ApiError;
        next = error.transient ? { ...query, error } : { error };
      }
      if (stopped.aborted) return;
      query = next;
      setState({ api, request, query });
      const wait = query.error?.transient ? retryMillis : every;
      if (wait) timer = setTimeout(start, wait);
    };
    start();
    if (!unchanging) changes.addEventListener("change", start);
    return () => {
      stop();
      changes.removeEventListener("change", start);
    };
  }, [api, request, path, json, user, every, unchanging, partial]);

  return state?.api === api && state.request === request ? state.query : {};
}
