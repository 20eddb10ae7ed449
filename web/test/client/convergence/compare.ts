// Compares a screen with what the cluster answers to plain requests. It uses no live view to do so.
import {
  Relation,
  type Chat,
  type Client,
  type Message,
  type Person,
} from "@quorate/client";
import { expect } from "vitest";
import { isDenied, type Screen } from "./screen.js";

/** Turns protocol messages into plain data that is readable in a diff. */
function plain(value: unknown): unknown {
  if (value instanceof Uint8Array) return new TextDecoder().decode(value);
  if (Array.isArray(value)) return value.map(plain);
  if (typeof value !== "object" || value === null) return value;
  return Object.fromEntries(
    Object.entries(value)
      .map(([key, field]) => [key, plain(field)] as const)
      .filter(([key, field]) => key !== "$typeName" && !isEmpty(field)),
  );
}

function isEmpty(value: unknown): boolean {
  return !value || (Array.isArray(value) && value.length === 0);
}

function same(got: unknown, want: unknown, what: string): void {
  expect(plain(got), what).toEqual(plain(want));
}

/** Returns all messages, oldest first, or undefined if the user may not read them. */
async function readHistory(fresh: Client, conversation: string) {
  try {
    const page = await fresh.call("history", {
      conversation,
      limit: 1000,
      atLeastOffset: 0n,
    });
    expect(page.more).toBe(false);
    return page.messages.reverse();
  } catch (error) {
    if (isDenied(error)) return undefined;
    throw error;
  }
}

/** A view holds the newest messages, and all of them unless it says that there are more. */
function sameMessages(
  held: { messages: readonly Message[]; more: boolean } | undefined,
  all: Message[] | undefined,
  what: string,
): void {
  const { messages = [], more = false } = held ?? {};
  const from = more && all ? Math.max(all.length - messages.length, 0) : 0;
  same(messages, all?.slice(from) ?? [], what);
}

async function compareTimelines(screen: Screen, fresh: Client): Promise<void> {
  for (const timeline of screen.timelines) {
    const { id } = timeline.conversation;
    const what = `${fresh.user}'s timeline of ${id}`;
    const all = await readHistory(fresh, id);
    // Away from the end, it must match up to its last message, and again after each further page.
    while (timeline.moreNewer) {
      const last = timeline.messages.at(-1)?.seq ?? 0n;
      sameMessages(
        timeline,
        all?.filter(({ seq }) => seq <= last),
        what,
      );
      const { version } = timeline;
      await timeline.loadNewer();
      expect(timeline.version, `${what} pages on`).not.toBe(version);
    }
    sameMessages(timeline, all, what);
    same(timeline.error === undefined, all !== undefined, `${what} is current`);
    sameMessages(
      await screen.store.get("timelines", id),
      all,
      `${what}, stored`,
    );
    const ids = timeline.messages
      .filter((m) => m.asksReceipts && !m.recalled && m.from === fresh.user)
      .map((m) => m.id);
    if (ids.length === 0) continue;
    const { receipts } = await fresh.call("getReceipts", {
      conversation: id,
      ids,
    });
    same(
      receipts.map((receipt) => timeline.receipt(receipt.id)?.read ?? 0),
      receipts.map((receipt) => receipt.read),
      `${what}, receipts`,
    );
  }
}

async function compareLists(screen: Screen, fresh: Client): Promise<void> {
  const { chats, totals } = await fresh.call("listChats", { limit: 100 });
  // A watch does not report an entry that changes nothing else.
  const shown = (some: readonly Chat[]) =>
    some.map((chat) => ({ ...chat, lastOffset: 0n }));
  const what = `${fresh.user}'s chat list`;
  for (const list of screen.lists) {
    same(list.current, true, `${what} is current`);
    same(
      shown(list.chats),
      shown(list.more ? chats.slice(0, list.chats.length) : chats),
      what,
    );
    same(list.totals, totals, `${what}, totals`);
  }
  const stored = await screen.store.get("chats", "list");
  same(
    shown(stored?.chats ?? []),
    shown(chats.slice(0, stored?.chats.length)),
    `${what}, stored`,
  );
  same(stored?.totals, totals, `${what}, stored totals`);
}

async function comparePeople(
  screen: Screen,
  fresh: Client,
  users: string[],
): Promise<void> {
  const { people } = await fresh.call("getPeople", { users });
  const contacts = await fresh.call("listContacts", {
    relation: Relation.FRIENDS,
  });
  const isWatched = ({ user }: Person) =>
    user === fresh.user ||
    screen.people.some(
      ({ named, friends }) =>
        named.has(user) ||
        (friends && contacts.people.some((friend) => friend.user === user)),
    );
  for (const { view } of screen.people)
    for (const person of people)
      same(
        view.get(person.user),
        isWatched(person) ? { ...person, contact: undefined } : undefined,
        `${fresh.user}'s view of ${person.user}`,
      );
}

/** Throws at the first difference in the open views or what they have stored. */
export async function compareViews(
  screen: Screen,
  fresh: Client,
  users: string[],
): Promise<void> {
  await compareTimelines(screen, fresh);
  await compareLists(screen, fresh);
  await comparePeople(screen, fresh, users);
}

/** Throws at the first difference in a stored timeline, open or not. */
export async function compareStore(
  screen: Screen,
  fresh: Client,
  conversations: string[],
): Promise<void> {
  for (const id of conversations) {
    const stored = await screen.store.get("timelines", id);
    if (stored?.messages.length)
      sameMessages(
        stored,
        await readHistory(fresh, id),
        `${fresh.user}'s stored timeline of ${id}`,
      );
  }
}
