import {
  Scope,
  SearchField,
  compareChats,
  type Chat,
  type Client,
  type Person,
} from "@quorate/client";
import { useCallback, useEffect, useMemo, useState } from "react";
import { matcherOf, spellingsOf } from "../../search-matches.js";
import { useChats } from "../chats.js";
import { useSession } from "../provider.js";
import { useResource } from "../resource.js";
import { readPages } from "./read-pages.js";

/** The chats and people whose names match a text. */
export interface ChatSearch {
  /** In the order of the chat list. */
  chats: readonly Chat[];
  /** Friends, the peers of direct chats, the members of the user's groups, and the user with exactly this id. */
  people: readonly Person[];
  /** While it is true, the results are those that are known already. */
  loading: boolean;
  /** There may be more matches than a search reads. */
  partial: boolean;
  error?: Error;
}

/** What the cluster has returned for a query. */
interface Candidates {
  query: string;
  chats: Chat[];
  /** Each with all the names under which the user may know them. */
  people: { person: Person; names: string }[];
  partial: boolean;
}

const debounceMillis = 250;
const limit = 100;
const maxSearchPages = 3;
const maxDirectPages = 50;
const maxUserBytes = 64;
const none: Candidates = { query: "", chats: [], people: [], partial: false };

const namesOf = ({ user, profile, contact }: Person, more = "") =>
  [user, profile?.name, contact?.remark, more].join(" ");

/** Runs the queries of one search, from its first letter until its field is emptied. */
class Finder {
  readonly #closed = new AbortController();
  #direct?: Promise<{ items: Chat[]; partial: boolean }>;
  #searched?: Candidates;

  constructor(private readonly client: Client) {}

  close(): void {
    this.#closed.abort();
  }

  async find(query: string, signal: AbortSignal): Promise<Candidates> {
    const [direct, searched] = await Promise.all([
      this.#listDirect(),
      this.#search(query, signal),
    ]);
    const matches = matcherOf(query);
    const peers = direct.items
      .filter(({ title, peer }) => matches(`${title} ${peer}`))
      .map(({ peer }) => peer);
    const users = new Set(peers.slice(0, limit - 1));
    if (/^[\w.@-]+$/.test(query) && query.length <= maxUserBytes)
      users.add(query);
    const { people = [] } = users.size
      ? await this.client.call("getPeople", { users: [...users] }, { signal })
      : {};
    return {
      query,
      chats: [...direct.items, ...searched.chats],
      people: people
        // Every id has a profile, so an empty one is probably nobody's.
        .filter((one) => one.profile?.updatedMillis || peers.includes(one.user))
        .map((person) => ({ person, names: namesOf(person) }))
        .concat(searched.people),
      partial: direct.partial || searched.partial || peers.length >= limit,
    };
  }

  /** The cluster has no search for direct chats, so they are read once. */
  #listDirect(): Promise<{ items: Chat[]; partial: boolean }> {
    return (this.#direct ??= readPages(maxDirectPages, async (after) => {
      const { chats, next } = await this.client.call(
        "listChats",
        { scope: Scope.PAIRS, after, limit },
        { signal: this.#closed.signal },
      );
      return [chats, next];
    }).catch((error) => {
      this.#direct = undefined;
      throw error;
    }));
  }

  /** Searches count against a rate limit. A longer query finds a subset, so complete results are used again. */
  async #search(query: string, signal: AbortSignal): Promise<Candidates> {
    const { client } = this;
    const last = this.#searched;
    if (last && !last.partial && query.startsWith(last.query)) return last;
    const [groups, friends, members] = await Promise.all([
      readPages(maxSearchPages, async (after) => {
        const { conversations, next } = await client.call(
          "searchGroups",
          { query, fields: [SearchField.NAME], after, limit },
          { signal },
        );
        if (conversations.length === 0) return [[], next];
        const { chats } = await client.call(
          "listChats",
          {
            conversations: conversations.map(({ id }) => id),
            withDeleted: true,
          },
          { signal },
        );
        return [chats, next];
      }),
      readPages(maxSearchPages, async (after) => {
        const page = { query, after, limit };
        const found = await client.call("searchFriends", page, { signal });
        return [found.people, found.next];
      }),
      readPages(maxSearchPages, async (after) => {
        const page = { query, after, limit };
        const found = await client.call("searchMembers", page, { signal });
        return [found.members, found.next];
      }),
    ]);
    return (this.#searched = {
      query,
      chats: groups.items,
      people: [
        ...friends.items.map((person) => ({ person, names: namesOf(person) })),
        ...members.items.flatMap(({ person, member }) =>
          person ? { person, names: namesOf(person, member?.nickname) } : [],
        ),
      ],
      partial: groups.partial || friends.partial || members.partial,
    });
  }
}

/** Finds chats and people by name as the user types. Loaded chats are found at once, also offline. */
export function useChatSearch(text: string): ChatSearch {
  const { client, user } = useSession();
  const { chats: loaded } = useChats();
  const query = spellingsOf(text).length > 0 ? text.trim() : "";
  const active = query !== "";
  const finder = useResource(
    // eslint-disable-next-line react-hooks/exhaustive-deps -- an emptied field ends the search
    useCallback(() => new Finder(client), [client, active]),
  );
  const [found, setFound] = useState<Candidates & { error?: Error }>(none);
  useEffect(() => {
    if (!query || !finder) return setFound(none);
    const request = new AbortController();
    const { signal } = request;
    const timer = setTimeout(() => {
      finder.find(query, signal).then(
        (result) => signal.aborted || setFound(result),
        (error: Error) => signal.aborted || setFound({ ...none, query, error }),
      );
    }, debounceMillis);
    return () => {
      clearTimeout(timer);
      request.abort();
    };
  }, [finder, query]);

  const matching = useMemo(() => {
    const matches = matcherOf(query);
    const people = new Map<string, Person>();
    for (const { person, names } of found.people)
      if (person.user !== user && !people.has(person.user) && matches(names))
        people.set(person.user, person);
    const fits = ({ conversation, title, peer }: Chat) =>
      people.has(peer) ||
      (title !== conversation && matches(`${title} ${peer}`));
    return {
      people: [...people.values()],
      fits,
      far: found.chats.filter(fits),
    };
  }, [query, found, user]);
  const chats = useMemo(() => {
    const all = [...matching.far, ...loaded.filter(matching.fits)];
    const newest = new Map(all.map((chat) => [chat.conversation, chat]));
    return [...newest.values()].sort(compareChats);
  }, [matching, loaded]);
  const loading = found.query !== query;
  return {
    chats,
    people: matching.people,
    loading,
    partial: !loading && found.partial,
    error: loading ? undefined : found.error,
  };
}
