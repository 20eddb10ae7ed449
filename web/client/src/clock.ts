import { monotonicMillis } from "./pause.js";

/**
 * The cluster's time: that of the last welcome, plus the monotonic time since. Setting the device's clock
 * does not move it. The monotonic clock may stop during sleep, so a stay in the background that no session
 * has outlived is measured with the device's clock. The next welcome corrects a wrong guess.
 */
export class Clock {
  #offset = Date.now() - monotonicMillis();
  #known = false;
  /** The skew when the app went into the background. */
  #hiddenSkew?: number;

  readonly now = (): number => Math.round(monotonicMillis() + this.#offset);

  /** How far the cluster is ahead of the device. */
  get skew(): number {
    return this.now() - Date.now();
  }

  set(millis: number): void {
    this.#offset = millis - monotonicMillis();
    this.#known = true;
    if (this.#hiddenSkew !== undefined) this.#hiddenSkew = this.skew;
  }

  /** Applies the skew of an earlier run, unless the time is known. */
  restore(skew: number): void {
    if (!this.#known) this.set(this.now() + skew);
  }

  hide(): void {
    this.#hiddenSkew ??= this.skew;
  }

  show(connected: boolean): void {
    if (!connected && this.#hiddenSkew !== undefined)
      this.#offset += Math.max(this.#hiddenSkew - this.skew, 0);
    this.#hiddenSkew = undefined;
  }
}
