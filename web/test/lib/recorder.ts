// Writes what clients call and get as the simulator's package history has it: e2e/sim/history/event.go.
import {
  codeOf,
  textOf,
  type Client,
  type LogEntry,
  type Message,
  type QuorateError,
} from "@quorate/client";

export type Event = { op: string } & Record<string, unknown>;

const nanos = () => Math.round(performance.now() * 1e6);

export class Recorder {
  /** In the order in which they ended. */
  readonly events: Event[] = [];

  /** Records something that takes no time. */
  note(client: Client | undefined, event: Event): void {
    const at = nanos();
    this.events.push({ ...who(client), ...event, at, until: at });
  }

  /** Records a call. `tell` says what its answer adds to the event. */
  async call<T>(
    client: Client,
    event: Event,
    call: () => Promise<T>,
    tell: (answer: T) => object = () => ({}),
  ): Promise<T> {
    const at = nanos();
    try {
      const answer = await call();
      this.events.push({
        ...who(client),
        ...event,
        ...tell(answer),
        at,
        until: nanos(),
        outcome: "ok",
      });
      return answer;
    } catch (error) {
      const code = codeOf(error);
      const outcome =
        code && code !== "too_old" && !(error as QuorateError).unheard
          ? "refused"
          : "unknown";
      this.events.push({
        ...who(client),
        ...event,
        at,
        until: nanos(),
        outcome,
        error: code,
      });
      throw error;
    }
  }
}

function who(client?: Client) {
  return (
    client && { client: client.user, user: client.user, node: client.node }
  );
}

/** Returns the lines of a history. */
export function written(events: Event[], replica: object): string {
  const lines = [...events.map((event) => ({ event })), { replica }];
  return lines
    .map((line) =>
      JSON.stringify(line, (_, value: unknown) =>
        typeof value === "bigint" ? Number(value) : value,
      ),
    )
    .join("\n");
}

export function messageOf(message: Message) {
  const { id, seq, offset, from, recalled } = message;
  return {
    id,
    seq,
    offset,
    from,
    recalled,
    time: message.timestampMillis,
    edited: message.editedMillis,
    body: textOf(message),
  };
}

export function entryOf({ offset, actor, what }: LogEntry) {
  switch (what.case) {
    case "message":
    case "edited":
    case "recalled":
      return { offset, actor, kind: what.case, message: messageOf(what.value) };
    case "membersAdded":
      return { offset, actor, kind: "added", users: what.value.users };
    default:
      return {
        offset,
        actor,
        kind: what.case === "created" ? "created" : "other",
      };
  }
}
