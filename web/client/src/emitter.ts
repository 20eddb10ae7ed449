/** Tells listeners of events. `Events` maps the name of each to what it carries. */
export class Emitter<Events> {
  readonly #listeners: {
    [E in keyof Events]?: Set<(event: Events[E]) => void>;
  } = {};

  /** Calls the listener at each such event, until the returned function is called. */
  on<E extends keyof Events>(
    name: E,
    listener: (event: Events[E]) => void,
  ): () => void {
    const listeners = (this.#listeners[name] ??= new Set());
    listeners.add(listener);
    return () => void listeners.delete(listener);
  }

  /** A listener that throws is reported as an uncaught error, and disturbs nobody else. */
  protected emit<E extends keyof Events>(name: E, event: Events[E]): void {
    for (const listener of [...(this.#listeners[name] ?? [])]) {
      try {
        listener(event);
      } catch (error) {
        queueMicrotask(() => {
          throw error;
        });
      }
    }
  }
}
