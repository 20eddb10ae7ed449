import { useSession } from "../hooks/provider.js";

/** Where a list was left: the first visible message, and how many pixels of it were above the viewport. */
export interface Position {
  seq: bigint;
  offset: number;
}

/** Beyond this, the list that was scrolled longest ago is forgotten. */
const maxLists = 500;

/** Remembers where one list was left. A list that follows its end has no position. */
export interface PositionSlot {
  get: () => Position | undefined;
  set: (position: Position | undefined) => void;
}

const bySession = new WeakMap<object, Map<string, Position>>();

/** Returns the slot of a conversation's or a thread's list. It lasts as long as the provider's client. */
export function usePosition(conversation: string, thread = ""): PositionSlot {
  const session = useSession();
  const key = `${thread} ${conversation}`;
  return {
    get: () => bySession.get(session)?.get(key),
    set(position) {
      bySession.get(session)?.delete(key);
      if (!position) return;
      const all = bySession.get(session) ?? new Map<string, Position>();
      bySession.set(session, all.set(key, position));
      if (all.size > maxLists) all.delete(all.keys().next().value!);
    },
  };
}
