/** The part of `AbortSignal` that the client uses. */
class Signal {
  aborted = false;
  reason: unknown = undefined;
  readonly listeners = new Set<() => void>();

  addEventListener(_: "abort", listener: () => void): void {
    this.listeners.add(listener);
  }

  removeEventListener(_: "abort", listener: () => void): void {
    this.listeners.delete(listener);
  }
}

class Controller {
  readonly signal = new Signal();

  abort(reason?: unknown): void {
    const { signal } = this;
    if (signal.aborted) return;
    signal.aborted = true;
    signal.reason = reason;
    for (const listener of [...signal.listeners])
      try {
        if (signal.listeners.delete(listener)) listener();
      } catch (error) {
        console.error(error); // the other listeners must still run
      }
  }
}

/** Cancels calls, in a runtime that has no `AbortController`. */
export const AbortController =
  Controller as unknown as new () => globalThis.AbortController;
