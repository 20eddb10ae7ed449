import type { Message } from "@quorate/client";
import { isAway, onAwayChange } from "../attention.js";
import { Throttle } from "../hooks/throttle.js";
import { canBeSeen, isShown } from "../on-screen.js";

/** A message counts as seen if it is on screen at two checks in a row, so scrolling past it does not count. */
const checkMillis = 200;
/** Each report costs two requests and an update of the chat list, so a busy chat reports in batches. */
const reportMillis = 1000;
/** Half of a row must be visible, or this much of a tall one. */
const enoughPixels = 120;
const threshold = [0, 0.002, 0.005, 0.01, 0.02, 0.05, 0.1, 0.2, 0.35, 0.5];

/** Reports the messages that have been on screen while the user was at the page. */
export class VisibilityTracker {
  /** jsdom has none. There, every rendered row counts as on screen. */
  readonly #observer =
    typeof IntersectionObserver === "undefined"
      ? undefined
      : new IntersectionObserver((entries) => this.#update(entries), {
          threshold,
        });
  readonly #messages = new Map<Element, () => Message>();
  /** The unreported rows in the viewport, and whether each was visible at the last check. */
  readonly #candidates = new Map<Element, boolean>();
  #timer?: ReturnType<typeof setTimeout>;
  readonly #seen: Message[] = [];
  readonly #reports = new Throttle(() => this.#report(), reportMillis);
  readonly #stopListening: () => void;

  constructor(private readonly onSeen: (messages: Message[]) => void) {
    this.#stopListening = onAwayChange(this.#onVisibilityChange);
  }

  /** Watches a row until it was seen, or until the returned function is called. */
  observe(row: Element, message: () => Message): () => void {
    this.#messages.set(row, message);
    if (this.#observer) this.#observer.observe(row);
    else {
      this.#candidates.set(row, false);
      this.#schedule();
    }
    return () => this.#forget(row);
  }

  close(): void {
    this.#observer?.disconnect();
    if (this.#reports.cancel()) this.#report();
    clearTimeout(this.#timer);
    this.#stopListening();
  }

  #forget(row: Element): void {
    this.#observer?.unobserve(row);
    this.#messages.delete(row);
    this.#candidates.delete(row);
  }

  #update(entries: IntersectionObserverEntry[]): void {
    for (const { target, intersectionRatio, intersectionRect } of entries) {
      const enough =
        intersectionRatio >= 0.5 || intersectionRect.height >= enoughPixels;
      if (enough && this.#messages.has(target))
        this.#candidates.set(target, this.#candidates.get(target) ?? false);
      else this.#candidates.delete(target);
    }
    this.#schedule();
  }

  readonly #onVisibilityChange = (): void => {
    if (this.#reports.cancel()) this.#report(); // a hidden page may never run again
    this.#schedule();
  };

  #report(): void {
    this.onSeen(this.#seen.splice(0));
  }

  #schedule(): void {
    if (this.#candidates.size > 0 && !isAway())
      this.#timer ??= setTimeout(() => this.#check(), checkMillis);
  }

  #check(): void {
    this.#timer = undefined;
    for (const [row, wasVisible] of this.#candidates) {
      const visible = wasVisible ? canBeSeen(row) : isShown(row);
      this.#candidates.set(row, visible);
      if (!visible || !wasVisible) continue;
      this.#seen.push(this.#messages.get(row)!());
      this.#forget(row);
    }
    if (this.#seen.length > 0) this.#reports.request();
    this.#schedule();
  }
}
