import type { Client } from "./client.js";
import type { Person } from "./gen/quorate_pb.js";
import { Live } from "./live.js";
import { usersAtOnce } from "./standing.js";

/** Profiles and presence of users, kept current. A client has one at a time. */
export class People extends Live {
  readonly #known = new Map<string, Person>();
  readonly #watched = new Set<string>();

  /** The user is always watched; with `friends`, whoever is their friend too. */
  constructor(client: Client, { friends = false }: { friends?: boolean } = {}) {
    super(client);
    this.listen("person", (person) => {
      this.#known.set(person.user, person);
      this.emit("change", undefined);
    });
    void this.attempt(client.call("watchPeople", { friends }));
  }

  /** Returns a user as the cluster last told of them. */
  get(user: string): Person | undefined {
    return this.#known.get(user);
  }

  /** Watches these users too, up to 1,000 in all. Naming one again costs nothing. */
  watch(users: Iterable<string>): void {
    const fresh = [...new Set(users)].filter(
      (user) => user !== "" && !this.#watched.has(user),
    );
    for (const user of fresh) this.#watched.add(user);
    while (fresh.length > 0)
      void this.attempt(this.#add(fresh.splice(0, usersAtOnce)));
  }

  async #add(add: string[]): Promise<void> {
    try {
      await this.client.call("watchPeople", { add });
    } catch (error) {
      for (const user of add) this.#watched.delete(user); // they can be named again
      throw error;
    }
  }

  /** Stops watching these users, and forgets them. */
  unwatch(users: Iterable<string>): void {
    const old = [...users].filter((user) => this.#watched.delete(user));
    for (const user of old) this.#known.delete(user);
    while (old.length > 0)
      void this.attempt(
        this.client.call("watchPeople", { remove: old.splice(0, usersAtOnce) }),
      );
  }

  override close(): void {
    if (this.signal.aborted) return;
    super.close();
    void this.attempt(
      this.client.call("watchPeople", { clear: true, friends: false }),
    );
  }
}
