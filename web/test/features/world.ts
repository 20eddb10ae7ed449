// What scenarios stand on. They run in Chromium, so nothing here is Node's.
import {
  Client,
  IndexedDBStore,
  MemoryStore,
  Preset,
  codeOf,
  connect,
  signToken,
  textOf,
  type Code,
  type Conversation,
  type Live,
  type LogEntry,
  type Message,
  type Options,
  type Params,
  type Store,
  type Subscription,
} from "@quorate/client";
import { until } from "../lib/until.js";

export interface Setup {
  servers: string[];
  app: { id: string; key: string; master_key: string };
  WebSocket?: Options["WebSocket"];
}

export type Scenarios = Record<string, (world: World) => Promise<void>>;

/** The users of one scenario, who are new to the cluster. */
export class World {
  readonly #suffix = Math.random().toString(36).slice(2);
  readonly #open: (Client | Live)[] = [];
  #clients = 0;
  #memory = new MemoryStore();

  constructor(private readonly setup: Setup) {}

  /** Signs a user in, each time at the next node. The same name again is another device; "" is the app. */
  async user(name: string, more: Partial<Options> = {}): Promise<Client> {
    return this.keep(
      await connect(
        { ...this.#options(name), ...more },
        { signal: AbortSignal.timeout(120_000) },
      ),
    );
  }

  users<Names extends string[]>(...names: Names) {
    return Promise.all(names.map((name) => this.user(name))) as Promise<{
      [I in keyof Names]: Client;
    }>;
  }

  token(name: string): Promise<string> {
    const { id, key, master_key } = this.setup.app;
    return signToken({
      app: id,
      user: name && `${name}-${this.#suffix}`,
      key: name ? key : master_key,
    });
  }

  /** Returns a client that never gets a token, and so never connects. */
  offline(name: string): Client {
    return this.keep(
      new Client({
        ...this.#options(name),
        token: () => new Promise(() => {}),
      }),
    );
  }

  /** Opens the scenario's store anew, as after a reload. */
  store(): Store {
    return typeof indexedDB === "undefined"
      ? this.#memory
      : new IndexedDBStore(this.#suffix);
  }

  /** Has something closed at the end. */
  keep<T extends Client | Live>(open: T): T {
    this.#open.push(open);
    return open;
  }

  async close(): Promise<void> {
    await Promise.all(this.#open.map(async (open) => open.close()));
  }

  #options(name: string): Options {
    const { servers, app, WebSocket } = this.setup;
    const token = () => this.token(name);
    return {
      servers: [servers[this.#clients++ % servers.length]!],
      app: app.id,
      token,
      WebSocket,
    };
  }
}

/** Makes a group of which the first is the owner, and returns the handle of each. */
export async function group<Members extends Client[]>(
  members: [...Members],
  more: Omit<Params<"createConversation">, "$typeName"> = {},
) {
  const users = members.map((member) => member.user);
  const { id } = await members[0].call("createConversation", {
    name: "tea",
    preset: Preset.WORK,
    members: users,
    ...more,
  });
  return members.map((member) => member.conversation(id)) as {
    [I in keyof Members]: Conversation;
  };
}

/** Returns the code with which a call is refused, or "done". */
export function refusal(
  call: Promise<unknown>,
): Promise<Code | "done" | undefined> {
  return call.then(() => "done", codeOf);
}

/** Reads on to the next entry of a kind. */
export async function next<Kind extends LogEntry["what"]["case"]>(
  subscription: Subscription,
  kind: Kind,
) {
  for (;;) {
    const { what } = await subscription.next({
      signal: AbortSignal.timeout(60_000),
    });
    if (what.case === kind)
      return what.value as Extract<LogEntry["what"], { case: Kind }>["value"];
  }
}

export const texts = (messages: readonly Message[]) =>
  messages.map(textOf).join();

/** Waits until something is equal to what is wanted, and says what it was if it never is. */
export async function becomes(
  look: () => unknown,
  want: unknown,
): Promise<void> {
  const show = (value: unknown) =>
    JSON.stringify(value, (_, part: unknown) =>
      typeof part === "bigint" ? `${part}n` : part,
    );
  let got = "";
  await until(async () => (got = show(await look())) === show(want)).catch(
    (error: Error) => {
      throw new Error(`got ${got}, want ${show(want)}, of ${look.toString()}`, {
        cause: error,
      });
    },
  );
}
