/** Runs an action at once, and then at most once in each interval. The last request is never dropped. */
export class Throttle {
  #timer?: ReturnType<typeof setTimeout>;
  #waiting = false;

  constructor(
    private readonly action: () => void,
    private readonly millis: number,
  ) {}

  readonly request = (): void => {
    this.#waiting = this.#timer !== undefined;
    if (this.#waiting) return;
    this.#timer = setTimeout(
      () => this.cancel() && this.request(),
      this.millis,
    );
    this.action();
  };

  /** Ends the interval, and reports whether a request was waiting. */
  cancel(): boolean {
    const waiting = this.#waiting;
    clearTimeout(this.#timer);
    this.#timer = undefined;
    this.#waiting = false;
    return waiting;
  }
}
