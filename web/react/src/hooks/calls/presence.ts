/**
 * The content type of the transient messages that say who is in a call, which the cluster does not know.
 * The body is "join", "here" or "left", and the call's id. A device without media adds "no-media". Spaces separate them.
 */
export const callSignalType = "application/x-quorate-call";

/** How often a participant sends "here". */
export const tickMillis = 5000;

const awayTicks = 3;
const lostTicks = 7;

/**
 * Tracks who is still in a call. It counts silence in ticks and not by the clock, so a tab whose
 * timers are throttled, or a device that has slept, does not give up on the others.
 */
export class Presence {
  readonly #silence = new Map<string, number>();
  readonly #heard = new Set<string>();
  readonly #left = new Set<string>();

  hear(user: string, signal: string): void {
    if (signal === "left") return void this.#left.add(user);
    if (signal === "join") this.#left.delete(user);
    this.#heard.add(user);
    this.#silence.delete(user);
  }

  /** Counts a tick of silence for each of the users who should be in the call. */
  tick(users: readonly string[]): void {
    for (const user of users)
      this.#silence.set(user, (this.#silence.get(user) ?? 0) + 1);
  }

  stateOf(user: string): "here" | "away" | "lost" | "left" {
    const silence = this.#silence.get(user) ?? 0;
    if (this.#left.has(user)) return "left";
    if (silence >= lostTicks) return "lost";
    return this.#heard.has(user) && silence < awayTicks ? "here" : "away";
  }
}
