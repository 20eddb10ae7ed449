// Older versions of React Native have an AbortSignal without `reason`, `throwIfAborted`, `any` and `timeout`.

/** Aborts with a reason, even if the platform would drop it. */
export function abortWith(controller: AbortController, reason: Error): void {
  const signal: object = controller.signal;
  if (!("reason" in signal)) Object.assign(signal, { reason });
  controller.abort(reason);
}

/** Returns why a signal has aborted. */
export function reasonOf(signal?: AbortSignal): unknown {
  return signal?.reason ?? named("AbortError", "the operation was aborted");
}

/** Throws the reason of a signal that has aborted. */
export function throwIfAborted(signal?: AbortSignal): void {
  if (signal?.aborted) throw reasonOf(signal);
}

/** Runs work with a signal that aborts after some time. */
export async function withTimeout<T>(
  millis: number,
  work: (signal: AbortSignal) => Promise<T>,
): Promise<T> {
  const controller = new AbortController();
  const timer = setTimeout(
    () =>
      abortWith(controller, named("TimeoutError", "the operation timed out")),
    millis,
  );
  try {
    return await work(controller.signal);
  } finally {
    clearTimeout(timer);
  }
}

function named(name: string, message: string): Error {
  return Object.assign(new Error(message), { name });
}
