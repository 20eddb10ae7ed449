import { fromBinary } from "@bufbuild/protobuf";
import { encodeRequest } from "./frames.js";
import { RequestSchema } from "./gen/quorate_pb.js";
import { conversationsOf, type Effect } from "./overlay.js";
import type { StoredAction } from "./store.js";

/**
 * Returns the parts of a stored action that can run after a newer one without undoing it. Changed parts get new
 * ids, so that a tab which holds the whole action does not send it.
 */
export function supersede(record: StoredAction, newer: Effect): StoredAction[] {
  let old: Effect;
  try {
    old = fromBinary(RequestSchema, record.request).op;
  } catch {
    return [record]; // reading it reports the damage
  }
  return (
    remainder(old, newer)?.map((op, i) => ({
      id: record.id + i,
      request: encodeRequest({ op }),
    })) ?? [record]
  );
}

/** Returns undefined if all of `old` remains. */
function remainder(old: Effect, newer: Effect): Effect[] | undefined {
  if (old.case !== newer.case) return;
  const shared = conversationsOf(old).filter((id) =>
    conversationsOf(newer).includes(id),
  );
  if (shared.length === 0) return;
  const others = conversationsOf(old).filter((id) => !shared.includes(id));
  const part = (fields: object) =>
    ({ ...old, value: { ...old.value, ...fields } }) as Effect;
  const parts = others.length > 0 ? [part({ conversations: others })] : [];
  switch (old.case) {
    case "setNotify":
    case "archiveChats":
      return parts;
    case "react": {
      const { id, emoji } = newer.value as typeof old.value;
      return old.value.id === id && old.value.emoji === emoji ? [] : undefined;
    }
    case "editMessage": {
      // The cluster refuses an outdated edit that has a condition.
      const { id } = newer.value as typeof old.value;
      return old.value.id === id && old.value.ifEditedMillis === undefined
        ? []
        : undefined;
    }
    case "setChats": {
      const { value } = old;
      const { pinned, draft, mark, unmark } = newer.value as typeof value;
      const left = {
        pinned: pinned === undefined ? value.pinned : undefined,
        draft: draft === undefined ? value.draft : undefined,
        mark: value.mark & ~unmark,
        unmark: value.unmark & ~mark,
      };
      const fields = Object.keys(left) as (keyof typeof left)[];
      if (fields.every((name) => left[name] === value[name])) return;
      if (fields.some((name) => (left[name] ?? 0n) !== 0n))
        parts.push(part({ ...left, conversations: shared }));
      return parts;
    }
    default:
      return;
  }
}
