import type { Client, Member } from "@quorate/client";
import { Cell } from "../cell.js";
import {
  findLabels,
  labelsOf,
  otherWords,
  type MentionLabel,
  type Mentionable,
} from "./mention-text.js";

/** `getPeople` takes no more. */
const pageSize = 100;
const plainId = /^[\w.-]{1,64}$/;

/**
 * The members of a conversation that a composer knows: the first 100, and those whom the user has looked for.
 * A request that fails only leaves them unknown, as in a room, which lists no members.
 */
export class MemberDirectory extends Cell<readonly Mentionable[]> {
  /** Resolves when the first read is over. */
  readonly loaded: Promise<void>;
  readonly #closed = new AbortController();
  readonly #options = { signal: this.#closed.signal };
  /** Whether all members are known. */
  #complete = false;
  /** Whether there are more than one page. */
  #large = false;
  #loading = false;
  #stale = false;
  /** The words that were looked up as ids. */
  readonly #checked = new Set<string>();

  constructor(
    private readonly client: Client,
    private readonly conversation: string,
  ) {
    super([]);
    this.loaded = this.reload();
  }

  close(): void {
    this.#closed.abort();
  }

  /** Reads the first members again. Calls during a read cause one more. A large group changes too often, and is searched instead. */
  async reload(): Promise<void> {
    this.#stale = true;
    if (this.#loading || this.#large) return;
    this.#loading = true;
    while (this.#stale) {
      this.#stale = false;
      await this.#readFirstPage().catch(() => (this.#complete = false));
    }
    this.#loading = false;
  }

  /** In a large group, adds the members who match the name being typed, and those whose ids are in the text. */
  lookUp(text: string, query = ""): void {
    if (this.#complete) return;
    if (query) this.#search(query).catch(() => {});
    this.#check(text).catch(() => {});
  }

  /**
   * Returns whom a text mentions, in order. `known` labels come before those of members.
   * A word that could not be looked up yet, as when offline, counts as a user's id.
   */
  resolve(text: string, known: readonly MentionLabel[]): string[] {
    const spans = findLabels(text, [...known, ...this.#labels()]);
    const unchecked = otherWords(text, spans).filter(({ label }) =>
      this.#isUnchecked(label),
    );
    return [...spans, ...unchecked]
      .sort((a, b) => a.start - b.start)
      .map(({ user }) => user);
  }

  /** An id names its user. A name that several members have names nobody. */
  #labels(): MentionLabel[] {
    const all = this.get().flatMap(labelsOf);
    const owners = new Map<string, string | undefined>();
    for (const { user, label } of all) {
      const key = label.toLowerCase();
      owners.set(
        key,
        !owners.has(key) || owners.get(key) === user ? user : undefined,
      );
    }
    return all.filter(
      ({ user, label }) => user === label || owners.get(label.toLowerCase()),
    );
  }

  #isUnchecked(word: string): boolean {
    return !this.#complete && plainId.test(word) && !this.#checked.has(word);
  }

  async #readFirstPage(): Promise<void> {
    const { members, next } = await this.client.call(
      "listMembers",
      { conversation: this.conversation, limit: pageSize },
      this.#options,
    );
    const named = await this.#withNames(members);
    this.#large = !!next;
    this.#complete = !next && members.length > 0;
    this.#checked.clear();
    if (this.#complete) this.set(named);
    else this.#add(named);
  }

  async #search(query: string): Promise<void> {
    const { members } = await this.client.call(
      "searchMembers",
      { conversation: this.conversation, query },
      this.#options,
    );
    this.#add(
      members.map(({ member, person }) => ({
        user: member!.user,
        nickname: member!.nickname,
        name: person?.profile?.name,
        avatar: person?.profile?.avatar,
      })),
    );
  }

  async #check(text: string): Promise<void> {
    const words = otherWords(text, findLabels(text, this.#labels()));
    const users = [...new Set(words.map(({ label }) => label))]
      .filter((word) => this.#isUnchecked(word))
      .slice(0, pageSize);
    if (users.length === 0) return;
    const { members } = await this.client.call(
      "getMembers",
      { conversation: this.conversation, users },
      this.#options,
    );
    this.#add(await this.#withNames(members));
    for (const user of users) this.#checked.add(user);
  }

  async #withNames(members: Member[]): Promise<Mentionable[]> {
    if (members.length === 0) return [];
    const { people } = await this.client.call(
      "getPeople",
      { users: members.map(({ user }) => user) },
      this.#options,
    );
    return members.map(({ user, nickname }) => {
      const { name, avatar } =
        people.find((one) => one.user === user)?.profile ?? {};
      return { user, nickname, name, avatar };
    });
  }

  #add(found: Mentionable[]): void {
    const all = new Map([...this.get(), ...found].map((m) => [m.user, m]));
    this.set([...all.values()]);
  }
}
