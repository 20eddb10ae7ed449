import type { Client, LogEntry } from "@quorate/client";
import { followLog } from "../follow-log.js";

/** Gets each new entry, or undefined if some may have been missed. */
export type UserLogListener = (what?: LogEntry["what"]) => void;

/** Shares one subscription to the user's own log, which reports friends, requests and memberships. It begins with the first listener. */
export class UserLog {
  readonly #listeners = new Set<UserLogListener>();
  #following?: AbortController;

  constructor(
    private readonly client: Client,
    private readonly report: (error: unknown) => void,
  ) {}

  subscribe(listener: UserLogListener): () => void {
    this.#listeners.add(listener);
    if (!this.#following) {
      const { signal } = (this.#following = new AbortController());
      const tell: UserLogListener = (what) =>
        [...this.#listeners].forEach((listener) => listener(what));
      followLog(
        this.client,
        "",
        signal,
        () => tell(),
        ({ what }) => tell(what),
      ).catch((error) => {
        this.#following = undefined;
        this.report(error);
      });
    }
    return () => void this.#listeners.delete(listener);
  }

  close(): void {
    (this.#following ??= new AbortController()).abort();
  }
}
