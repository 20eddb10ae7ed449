import {
  ChatList,
  Client,
  MemoryStore,
  People,
  Timeline,
  codeOf,
  type Live,
  type Options,
  type TimelineTarget,
} from "@quorate/client";
import { Network } from "../../lib/network.js";

/** Small pages, so that views hold only a part of what there is. */
const pageSize = 4;

/** One device with its open views and its store: what the test compares with the cluster. */
export class Screen {
  readonly network = new Network();
  readonly store = new MemoryStore();
  /** What the views have reported, except a conversation that the user may not read. */
  readonly errors: Error[] = [];
  client!: Client;
  lists: ChatList[] = [];
  timelines: Timeline[] = [];
  people: { view: People; friends: boolean; named: Set<string> }[] = [];

  constructor(private readonly options: Options) {
    this.#start();
  }

  openList(): void {
    const { client, store } = this;
    this.lists.push(this.#watch(new ChatList(client, { store, pageSize })));
  }

  openTimeline(id: string, at?: TimelineTarget): void {
    const options = { store: this.store, pageSize, at };
    const timeline = new Timeline(this.client.conversation(id), options);
    this.timelines.push(this.#watch(timeline));
  }

  openPeople(friends: boolean): void {
    const view = this.#watch(new People(this.client, { friends }));
    this.people.push({ view, friends, named: new Set() });
  }

  /** Starts a new client on the same store, as after a page is reloaded. */
  async reload(): Promise<void> {
    const ids = this.timelines.map(({ conversation }) => conversation.id);
    await this.close();
    this.#start();
    for (const id of ids) this.openTimeline(id);
  }

  async close(): Promise<void> {
    for (const view of [...this.lists.splice(0), ...this.timelines.splice(0)])
      view.close();
    for (const { view } of this.people.splice(0)) view.close();
    await this.client.close();
  }

  #start(): void {
    const { WebSocket } = this.network;
    this.client = new Client({ ...this.options, WebSocket });
    this.openList();
    this.openPeople(true);
  }

  #watch<View extends Live>(view: View): View {
    view.on("error", (error) => {
      if (!isDenied(error)) this.errors.push(error);
    });
    return view;
  }
}

/** Reports whether an error means that the user may not read a conversation. */
export function isDenied(error: unknown): boolean {
  return ["not_member", "forbidden", "not_found", "gone"].includes(
    codeOf(error) ?? "",
  );
}
