import { Online, type Client, type Person } from "@quorate/client";
import { useCallback } from "react";
import { usePages, type Pages } from "../pages.js";
import { useSession } from "../provider.js";

const debounceMillis = 200;
const maxSuggestions = 50;
/** A page of a search may be empty although more follow. */
const maxPages = 5;

/** Reports whether anybody has used an id. Users are not registered, so every id has a profile. */
export function isKnown({ profile, presence, contact }: Person): boolean {
  return !!(
    profile?.updatedMillis ||
    presence?.seenMillis ||
    presence?.online === Online.YES ||
    contact?.friend
  );
}

async function search(
  client: Client,
  query: string,
  signal: AbortSignal,
): Promise<Person[]> {
  const collect = async (
    read: (after: string) => Promise<{ people: Person[]; next: string }>,
  ) => {
    const all: Person[] = [];
    for (let page = 0, after = ""; page < maxPages; page++) {
      const { people, next } = await read(after);
      all.push(...people);
      if (!(after = next) || all.length >= maxSuggestions) break;
    }
    return all;
  };
  const found = await Promise.all([
    collect((after) =>
      client.call("searchFriends", { query, after }, { signal }),
    ),
    collect(async (after) => {
      const { members, next } = await client.call(
        "searchMembers",
        { query, after, limit: maxSuggestions },
        { signal },
      );
      return { people: members.flatMap(({ person }) => person ?? []), next };
    }),
  ]);
  return found.flat();
}

/**
 * Suggests up to 50 other users as the user types: whoever has exactly that id, friends, and people from direct chats
 * and shared groups. Without a text it lists direct chats and friends. The cluster has no directory of strangers.
 */
export function useUserSuggestions(text: string): Pages<Person> {
  const { client, chats, user } = useSession();
  const query = text.trim();
  return usePages(
    useCallback(
      async (_: string, signal: AbortSignal) => {
        const wanted = query.toLowerCase();
        const peers = chats.chats
          .filter(
            ({ peer, title }) =>
              peer && `${title}\n${peer}`.toLowerCase().includes(wanted),
          )
          .slice(0, maxSuggestions)
          .map(({ peer }) => peer);
        const read = async (users: string[]) =>
          users.length > 0
            ? (await client.call("getPeople", { users }, { signal })).people
            : [];
        const [exact, recent, found] = await Promise.all([
          read(query ? [query] : []).catch(() => []), // the text need not be a valid id
          read(peers),
          query
            ? search(client, query, signal)
            : client
                .call("listContacts", {}, { signal })
                .then(({ people }) => people),
        ]);
        const people = new Map<string, Person>();
        for (const person of [...exact.filter(isKnown), ...recent, ...found])
          if (person.user !== user && !people.has(person.user))
            people.set(person.user, person);
        const items = [...people.values()].slice(0, maxSuggestions);
        return { items, next: "" };
      },
      [client, chats, user, query],
    ),
    query ? debounceMillis : 0,
  );
}
