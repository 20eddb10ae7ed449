import { connect, signToken, type Client } from "@quorate/client";
import { WebSocket } from "ws";
import type { Cluster } from "../../../test/lib/cluster.js";

/** Seeding a long chat must not wait for the rate limit. */
export const unlimited = ["--app-setting=rate.send=0"];

/** The users of one test. Their ids are unique, so that tests can share a cluster. */
export class World {
  static #count = 0;
  readonly #suffix = `${++World.#count}`;
  readonly #clients: Client[] = [];

  constructor(private readonly cluster: Cluster) {}

  id(name: string): string {
    return name.toLowerCase() + this.#suffix;
  }

  async options(name: string) {
    const { servers, app } = this.cluster;
    const user = this.id(name);
    const token = await signToken({ app: app.id, key: app.key, user });
    return { servers, app: app.id, user, token };
  }

  /** Connects a user, and gives them their name. */
  async user(name: string, id = name): Promise<Client> {
    const client = await connect({ ...(await this.options(id)), WebSocket });
    this.#clients.push(client);
    await client.setProfile({ name });
    return client;
  }

  async close(): Promise<void> {
    await Promise.all(this.#clients.map((client) => client.close()));
  }
}

/** Sends "message 1", "message 2" and so on, in order. */
export async function fill(
  client: Client,
  conversation: string,
  count: number,
  content: (n: number) => object = (n) => ({ text: `message ${n}` }),
): Promise<void> {
  const chat = client.conversation(conversation);
  for (let done = 0; done < count; done += 250)
    await Promise.all(
      Array.from({ length: Math.min(250, count - done) }, (_, i) =>
        chat.send(content(done + i + 1)),
      ),
    );
}

/** Returns the texts of a conversation's newest messages, oldest first. */
export async function textsIn(client: Client, conversation: string) {
  const { messages } = await client.conversation(conversation).history({});
  return messages.map(({ text }) => text).reverse();
}
