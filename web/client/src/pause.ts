import { reasonOf } from "./abort.js";
import { asError } from "./errors.js";

/** A longer timer would fire at once. */
export const maxTimerMillis = 2 ** 31 - 1;

/**
 * Returns the milliseconds to wait after so many failures in a row: doubling from
 * 20 ms to 2 s, half of it at random.
 */
export function backoff(failures: number): number {
  const most = Math.min(20 * 2 ** Math.max(failures - 1, 0), 2000);
  return (most / 2) * (1 + Math.random());
}

/** Waits, and returns early when the signal aborts. */
export function sleep(millis: number, signal?: AbortSignal): Promise<void> {
  return new Promise((resolve) => {
    const wake = () => {
      clearTimeout(timer);
      signal?.removeEventListener("abort", wake);
      resolve();
    };
    const timer = setTimeout(
      wake,
      signal?.aborted ? 0 : Math.min(millis, maxTimerMillis),
    );
    signal?.addEventListener("abort", wake);
  });
}

/** Waits for a promise, but no longer than the signal allows. */
export function abortable<T>(
  promise: Promise<T>,
  signal?: AbortSignal,
): Promise<T> {
  if (!signal) return promise;
  return new Promise((resolve, reject) => {
    const abort = () => reject(asError(reasonOf(signal)));
    if (signal.aborted) abort();
    signal.addEventListener("abort", abort);
    promise
      .finally(() => signal.removeEventListener("abort", abort))
      .then(resolve, reject);
  });
}

/** A promise that is settled from outside. Nobody has to wait for it. */
export class Deferred<T> {
  resolve!: (value: T | Promise<T>) => void;
  reject!: (error: Error) => void;
  readonly promise = new Promise<T>((resolve, reject) => {
    this.resolve = resolve;
    this.reject = reject;
  });

  constructor() {
    this.promise.catch(() => {});
  }
}

/** A session and the timers of views read the time more often than this. */
const maxStepMillis = 30_000;
let lastWall = 0;
let counted = 0;

/**
 * Returns milliseconds that setting the device's clock does not move. They may stop during sleep.
 * A mini program has no such clock, so there it adds up the small forward steps of the device's.
 */
export function monotonicMillis(): number {
  if (globalThis.performance) return globalThis.performance.now();
  const step = Date.now() - lastWall;
  lastWall += step;
  return (counted += step > 0 && step < maxStepMillis ? step : 0);
}
