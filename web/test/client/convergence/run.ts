import {
  Preset,
  connect,
  signToken,
  type Client,
  type Options,
} from "@quorate/client";
import { WebSocket } from "ws";
import type { Cluster } from "../../lib/cluster.js";
import { Random } from "../../lib/random.js";
import { Screen } from "./screen.js";

export interface User {
  readonly id: string;
  /** The device that acts. Undefined: it is closed. */
  client?: Client;
  /** A second device, with live views. Users without one can go offline. */
  readonly screen?: Screen;
}

export interface Talk {
  readonly id: string;
  /** Who was a member at some time. Operations mostly pick from these. */
  readonly users: User[];
  readonly messages: { id: string; seq: bigint; from: User }[];
  /** It expires within seconds. */
  readonly temporary?: boolean;
}

/** The users and conversations of one seed. */
export class Run {
  readonly random: Random;
  /** Those who are not erased. */
  readonly users: User[] = [];
  /** Everybody's id, including the erased. */
  readonly ids: string[] = [];
  readonly talks: Talk[] = [];
  /** The app's back end. */
  app!: Client;

  constructor(
    private readonly cluster: Cluster,
    readonly seed: number,
  ) {
    this.random = new Random(seed);
  }

  /** Starts with three users who have screens and two who do not, in three groups. */
  async start(): Promise<void> {
    this.app = await this.connect("");
    for (const screen of [true, true, true, false, false]) this.addUser(screen);
    for (const preset of [Preset.WORK, Preset.PUBLIC, Preset.MEETING]) {
      const { id } = await this.addGroup(preset, [...this.users]);
      for (const screen of this.screens) screen.openTimeline(id);
    }
  }

  get screens(): Screen[] {
    return this.users.flatMap(({ screen }) => screen ?? []);
  }

  addUser(withScreen: boolean): User {
    const id = `s${this.seed}-u${this.ids.length}`;
    const screen = withScreen ? new Screen(this.#options(id)) : undefined;
    const user = { id, screen };
    this.ids.push(id);
    this.users.push(user);
    return user;
  }

  /** The first user is the owner. */
  async addGroup(preset: Preset, users: User[]): Promise<Talk> {
    const { id } = await this.app.call("createConversation", {
      id: `s${this.seed}-c${this.talks.length}`,
      preset,
      policy: { receipts: true, ownerLeaves: true },
      owner: users[0]?.id,
      members: users.map((user) => user.id),
    });
    const talk = { id, users, messages: [] };
    this.talks.push(talk);
    return talk;
  }

  /** Returns the user's acting device, and signs it in if needed. */
  async as(user: User): Promise<Client> {
    return (user.client ??= await this.connect(user.id));
  }

  connect(user: string): Promise<Client> {
    const signal = AbortSignal.timeout(120_000);
    return connect(this.#options(user), { signal });
  }

  async erase(user: User): Promise<void> {
    this.users.splice(this.users.indexOf(user), 1);
    await Promise.all([user.screen?.close(), user.client?.close()]);
    await this.cluster.admin("POST", "app/erase", { user: user.id });
  }

  async close(): Promise<void> {
    await Promise.all(
      [
        this.app,
        ...this.screens,
        ...this.users.map(({ client }) => client),
      ].map(async (open) => open?.close()),
    );
  }

  #options(user: string): Options {
    const { id: app, key, master_key } = this.cluster.app;
    const { servers } = this.cluster;
    return {
      servers: [servers[this.ids.length % servers.length]!],
      app,
      token: () => signToken({ app, user, key: user ? key : master_key }),
      WebSocket,
    };
  }
}
