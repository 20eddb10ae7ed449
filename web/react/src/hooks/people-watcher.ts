import type { People } from "@quorate/client";

/** The id that the cluster puts in the place of an erased user's. No request takes it. */
export const erased = "\x1aerased";

/** How many users stay watched after their last component has gone, so that scrolling causes few requests. */
const maxIdle = 200;

/** Counts the components that show each user, and watches those users in batches. */
export class PeopleWatcher {
  readonly #counts = new Map<string, number>();
  #timer?: ReturnType<typeof setTimeout>;

  constructor(readonly view: People) {}

  /** Watches a user until the returned function is called. */
  retain(user: string): () => void {
    if (user === erased) return () => {};
    const counts = this.#counts;
    if (!counts.has(user)) this.#timer ??= setTimeout(() => this.#flush(), 0);
    counts.set(user, (counts.get(user) ?? 0) + 1);
    return () => void counts.set(user, counts.get(user)! - 1);
  }

  close(): void {
    clearTimeout(this.#timer);
    this.view.close();
  }

  #flush(): void {
    this.#timer = undefined;
    const idle = [...this.#counts].flatMap(([user, count]) =>
      count ? [] : [user],
    );
    if (idle.length > maxIdle) {
      for (const user of idle) this.#counts.delete(user);
      this.view.unwatch(idle);
    }
    this.view.watch(this.#counts.keys());
  }
}
