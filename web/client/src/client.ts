import { Connector, final, type Stay } from "./connector.js";
import { Conversation } from "./conversation.js";
import { Emitter } from "./emitter.js";
import { QuorateError, asError, closedByCaller, hasCode } from "./errors.js";
import { Following } from "./following.js";
import type {
  ChatsChanged,
  CursorMoved,
  Events,
  Message,
  Person,
  Receipt,
} from "./gen/quorate_pb.js";
import { newConversationId } from "./ids.js";
import { Link, type CallOptions } from "./link.js";
import type { Options } from "./options.js";
import { Deferred, abortable, backoff, sleep } from "./pause.js";
import type { Answer, Name, Operation, Params } from "./requests.js";
import { Standing } from "./standing.js";
import type { Subscription } from "./subscription.js";

/** How long `close` waits for the node to hear of it. */
const goodbyeMillis = 2000;

/** What a client tells of, beside the answers to calls and the entries of logs. */
export interface ClientEvents {
  /** A session has begun, at the node with this name. */
  connected: string;
  /** The session is lost. The client looks for another by itself. */
  disconnected: Error;
  /** The client has ended for good: closed, refused, or replaced by another with its tag. */
  ended: Error;
  /** The cluster said "not now", and is asked again; or it refused to restore a room or a watch. */
  refused: Error;
  /** A transient message, in a conversation that the client follows. */
  transient: Message;
  /** Somebody has read on, in a conversation that the client follows. */
  cursor: CursorMoved;
  /** More members have read one of the user's messages, in a conversation that the client follows. */
  receipt: Receipt;
  /** After `watchChats`. A `ChatList` keeps them in order. */
  chats: ChatsChanged;
  /** After `watchPeople`. */
  person: Person;
}

/** Signs in, and resolves when a node has agreed. Without a signal it gives up after 30 s. */
export async function connect(
  options: Options,
  { signal = AbortSignal.timeout(30_000) }: CallOptions = {},
): Promise<Client> {
  const client = new Client(options);
  try {
    await client.ready({ signal });
  } catch (error) {
    await client.close();
    throw error;
  }
  return client;
}

/**
 * One signed-in user on one device. It connects in the background, and again whenever its
 * node is lost. Calls wait meanwhile, and a command is carried out once however often it is sent.
 */
export class Client extends Emitter<ClientEvents> {
  readonly #link: Link;
  readonly #following: Following;
  readonly #connector: Connector;
  readonly #standing = new Standing();
  readonly #closed = new AbortController();
  readonly #ready = new Deferred<undefined>();
  readonly #silenceMillis: number;
  readonly #running: Promise<void>;
  #stay?: Stay;
  #user = "";
  #closing?: Promise<void>;

  constructor(options: Options) {
    super();
    this.#silenceMillis = options.silenceMillis ?? 10_000;
    this.#link = new Link(options.maxPending ?? 16_384, (error) =>
      this.emit("refused", error),
    );
    this.#following = new Following(this.#link);
    this.#connector = new Connector(options, this.#closed.signal);
    this.#running = this.#run().catch((error) => this.#end(asError(error)));
  }

  /** Who the token says the client is; empty until the first sign-in. */
  get user(): string {
    return this.#user;
  }

  /** The node that the client is on; undefined while it has none. */
  get node(): string | undefined {
    return this.#stay?.welcome.node;
  }

  /** Why the client has ended; undefined while it lives. */
  get error(): Error | undefined {
    return this.#link.ended;
  }

  /** Waits for the first sign-in. If the signal ends the wait, it fails with `unavailable` and says what was in the way. */
  async ready({ signal }: CallOptions = {}): Promise<void> {
    try {
      await abortable(this.#ready.promise, signal);
    } catch (error) {
      const last = this.#connector.lastError;
      if (this.error || !last) throw error;
      throw new QuorateError(
        "unavailable",
        `no node has let the client in; last attempt: ${last.message}`,
      );
    }
  }

  /** Sends any request of the protocol, by its name in wire/quorate.proto in camel case. */
  async call<N extends Name>(
    name: N,
    params: Params<N>,
    options?: CallOptions,
  ): Promise<Answer<N>> {
    const op = this.#complete({ name, params } as Operation);
    const answer = await this.#link.call(name, op.params as Params<N>, {
      signal: options?.signal,
    });
    this.#standing.note(op);
    return answer;
  }

  /** Returns a handle. Nothing is sent. */
  conversation(id: string): Conversation {
    return new Conversation(this, id);
  }

  /**
   * Follows a log: that of a conversation, or without one the user's own. It begins after
   * an offset, or without one at the end. A client has one subscription to a log at most.
   */
  subscribe(
    from: { conversation?: string; after?: bigint } = {},
    options?: CallOptions,
  ): Promise<Subscription> {
    return this.#following.follow(from.conversation ?? "", from.after, options);
  }

  /** Signs out: tag and rooms are given back, and no will is sent. Calls without an answer fail with `closed`. */
  close(): Promise<void> {
    return (this.#closing ??= this.#close());
  }

  async #close(): Promise<void> {
    this.#closed.abort(closedByCaller());
    const signal = AbortSignal.timeout(goodbyeMillis);
    await this.#link
      .call("closeSession", {}, { bound: true, signal })
      .catch(() => {});
    this.#stay?.session.end(closedByCaller());
    await this.#running;
  }

  /** Fills in what the caller has left to the client. */
  #complete(op: Operation): Operation {
    const { seen } = this.#link;
    switch (op.name) {
      case "createConversation": // the id is chosen here, so that asking again makes no second one
        return op.params.id || op.params.unique
          ? op
          : { ...op, params: { ...op.params, id: newConversationId() } };
      case "history":
        return {
          ...op,
          params: {
            ...op.params,
            atLeastOffset:
              op.params.atLeastOffset ?? seen.at(op.params.conversation),
          },
        };
      case "readLog":
        return {
          ...op,
          params: {
            ...op.params,
            atLeastOffset:
              op.params.atLeastOffset ?? seen.at(op.params.log?.conversation),
          },
        };
      default:
        return op;
    }
  }

  /** Goes from session to session, and throws why there is no next one. */
  async #run(): Promise<never> {
    for (let stay = await this.#connector.connect(); ;) {
      if (this.#closed.signal.aborted) stay.session.end(closedByCaller());
      else this.#begin(stay);
      const next = await this.#attend(stay);
      stay.session.end(
        new QuorateError("closed", "the client has moved to another node"),
      );
      const reason = await stay.session.ended.promise;
      if (this.#closed.signal.aborted) {
        next?.session.end(reason);
        throw closedByCaller();
      }
      // Another token may cure "unauthenticated".
      if (!next && final(reason) && !hasCode(reason, "unauthenticated"))
        throw reason;
      this.#lose(reason);
      stay = next ?? (await this.#connector.connect(stay));
    }
  }

  #begin(stay: Stay): void {
    const link = this.#link;
    this.#stay = stay;
    this.#user = stay.welcome.user;
    link.begin(stay.session);
    this.#following.begin();
    this.#standing.restore(link, (error) => this.emit("refused", error));
    this.#ready.resolve(undefined);
    this.emit("connected", stay.welcome.node);
    stay.session.start(
      {
        response: (response) => link.answer(response),
        events: (events) => this.#take(events),
        owed: () => link.owed,
      },
      this.#silenceMillis,
    );
  }

  /** Waits until the session is over, or until one at another node can take its place. */
  async #attend(stay: Stay): Promise<Stay | undefined> {
    const { session } = stay;
    const over = new AbortController();
    void session.ended.promise.then(() => over.abort());
    await Promise.race([session.ended.promise, session.leaving.promise]);
    for (let tries = 1; !session.over; tries++) {
      const next = await this.#connector.elsewhere(stay);
      if (next) return next;
      await sleep(backoff(tries), over.signal); // this node serves until then
    }
    return undefined;
  }

  #lose(reason: Error): void {
    this.#stay = undefined;
    this.#following.lose();
    this.#link.lose();
    this.emit("disconnected", reason);
  }

  #end(error: Error): void {
    this.#stay = undefined;
    this.#link.end(error);
    this.#following.end(error);
    this.#ready.reject(error);
    this.emit("ended", error);
  }

  #take(events: Events): void {
    for (const batch of events.logs) this.#following.push(batch);
    for (const cursor of events.cursors) this.emit("cursor", cursor);
    for (const message of events.transients) this.emit("transient", message);
    for (const receipt of events.receipts) this.emit("receipt", receipt);
    for (const person of events.people) this.emit("person", person);
    if (events.chats) {
      this.#link.seen.noteEach(events.chats.chats);
      this.emit("chats", events.chats);
    }
  }
}
