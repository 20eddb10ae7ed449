import { textOf, type LogEntry, type Role } from "@quorate/client";

/** A change to a conversation, shown among its messages. */
export type Notice = {
  /** Its position in the conversation's log. Compare it with the `offset` of messages. */
  offset: bigint;
  millis: number;
  /** Who made the change. Empty: the app or the cluster. */
  actor: string;
  /** Whom it concerns. */
  users: readonly string[];
} & (
  | { kind: "joined" | "added" | "left" }
  | { kind: "removed"; reason: string }
  | { kind: "role"; role: Role }
  | { kind: "renamed"; name: string }
  | { kind: "timer"; seconds: number }
);

/** Returns the notice for a log entry, if it has one. */
export function noticeOf(entry: LogEntry): Notice | undefined {
  const { what, actor, offset } = entry;
  const base = {
    offset,
    millis: Number(entry.timestampMillis),
    actor,
    users: [],
  };
  switch (what.case) {
    case "membersAdded":
    case "membersRemoved": {
      const { users, reason } = what.value;
      const others = users.filter((user) => user !== actor);
      if (users.length === 0) return undefined;
      if (what.case === "membersAdded")
        return actor && others.length > 0
          ? { ...base, kind: "added", users: others }
          : { ...base, kind: "joined", users };
      return others.length > 0
        ? { ...base, kind: "removed", users, reason }
        : { ...base, kind: "left", users };
    }
    case "roleChanged": {
      const { user, role } = what.value;
      return { ...base, kind: "role", users: [user], role };
    }
    case "updated": {
      const name = nameIn(what.value.changes);
      return name === undefined ? name : { ...base, kind: "renamed", name };
    }
    case "disappearingSet":
      return { ...base, kind: "timer", seconds: what.value.seconds };
    default:
      return undefined;
  }
}

function nameIn(changes: Uint8Array): string | undefined {
  try {
    const json = textOf({ body: changes }) ?? "";
    const { name } = JSON.parse(json) as { name?: unknown };
    return typeof name === "string" ? name : undefined;
  } catch {
    return undefined; // imports and erasures leave an update without its changes
  }
}
