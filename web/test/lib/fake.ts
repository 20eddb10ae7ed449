// Nodes that a test plays itself, in virtual time.
import {
  create,
  fromBinary,
  toBinary,
  type MessageInitShape,
} from "@bufbuild/protobuf";
import { BinaryReader, BinaryWriter } from "@bufbuild/protobuf/wire";
import {
  Client,
  ClientFrameSchema,
  ServerFrameSchema,
  type EventsSchema,
  type Hello,
  type Options,
  type Request,
  type ResponseSchema,
  type Socket,
} from "@quorate/client";
import { onTestFinished, vi } from "vitest";

export const codes = {
  invalid: 1,
  notMember: 3,
  unavailable: 5,
  unauthenticated: 6,
  forbidden: 7,
  limit: 10,
  startOver: 13,
  conflict: 15,
};

/** Lets virtual time pass, and everything happen that is due. */
export const pass = (millis = 0) => vi.advanceTimersByTimeAsync(millis);

/** The node's side of one connection. */
export class FakeNode extends EventTarget {
  binaryType = "";
  hello?: Hello;
  pings = 0;
  closed = false;
  readonly #requests: Request[] = [];

  constructor(readonly url: string) {
    super();
    queueMicrotask(() => this.dispatchEvent(new Event("open")));
  }

  send(data: Uint8Array): void {
    const { body } = fromBinary(
      ClientFrameSchema,
      new BinaryReader(data).bytes(),
    );
    if (body.case === "hello") this.hello = body.value;
    if (body.case === "request") this.#requests.push(body.value);
    if (body.case === "ping") this.pings++;
  }

  close(): void {
    this.closed = true;
  }

  /** Returns the requests that have come since the last look. */
  async take(): Promise<Request[]> {
    await pass();
    return this.#requests.splice(0);
  }

  /** Returns the one request that has come, which must be of that kind. */
  async one<N extends NonNullable<Request["op"]["case"]>>(name: N) {
    const all = await this.take();
    if (all.length !== 1 || all[0]?.op.case !== name)
      throw new Error(
        `got [${all.map((r) => r.op.case).join()}], want ${name}`,
      );
    return all[0] as Request & { op: { case: N } };
  }

  async say(
    body: MessageInitShape<typeof ServerFrameSchema>["body"],
  ): Promise<void> {
    const data = new BinaryWriter()
      .bytes(toBinary(ServerFrameSchema, create(ServerFrameSchema, { body })))
      .finish();
    this.dispatchEvent(
      Object.assign(new Event("message"), { data: data.buffer }),
    );
    await pass();
  }

  async welcome(maxInFlight = 64, other = {}): Promise<this> {
    const nodes = [{ http: "http://a" }, { http: "http://b" }];
    await this.say({
      case: "welcome",
      value: {
        node: this.url,
        user: "tom",
        sessionToken: "session",
        maxInFlight,
        nodes,
        chats: true,
        ...other,
      },
    });
    return this;
  }

  answer(
    { id }: Request,
    result: MessageInitShape<typeof ResponseSchema>["result"] = {
      case: "done",
      value: {},
    },
  ) {
    return this.say({ case: "response", value: { id, result } });
  }

  refuse(request: Request, code: number) {
    return this.answer(request, { case: "error", value: { code } });
  }

  push(value: MessageInitShape<typeof EventsSchema>) {
    return this.say({ case: "events", value });
  }

  async die(code = 1006): Promise<void> {
    this.dispatchEvent(Object.assign(new Event("close"), { code }));
    await pass();
  }
}

/** Makes a client. `dialled` waits for its next connection. */
export function fakeClient(options: Partial<Options> = {}) {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const nodes: FakeNode[] = [];
  const WebSocket = function (url: string) {
    nodes.push(new FakeNode(url));
    return nodes.at(-1);
  } as unknown as new () => Socket;
  const client = new Client({
    servers: ["ws://a"],
    app: "app",
    token: "token",
    WebSocket,
    ...options,
  });
  const dialled = async () => {
    await pass();
    for (let waited = 0; nodes.length === 0 && waited < 5000; waited += 10)
      await pass(10);
    const node = nodes.shift();
    if (!node) throw new Error("the client does not connect");
    return node;
  };
  return { client, dialled };
}

/** Makes a client that is signed in. `failOver` kills its node, and returns the next. */
export async function signedIn(
  options: Partial<Options> = {},
  maxInFlight?: number,
) {
  const { client, dialled } = fakeClient(options);
  const node = await (await dialled()).welcome(maxInFlight);
  const failOver = async (from = node) => {
    await from.die();
    return (await dialled()).welcome(maxInFlight);
  };
  return { client, node, dialled, failOver, tea: client.conversation("tea") };
}

/** Returns what a call comes to: its answer or its error. */
export const outcome = (call: Promise<unknown>) =>
  call.catch((error: unknown) => error);

/** A batch of the log of "tea" in which each entry is a message, whose sequence is its offset. */
export function batch(after: number, upto: number) {
  const offsets = Array.from({ length: upto - after }, (_, i) =>
    BigInt(after + i + 1),
  );
  const entries = offsets.map((offset) => ({
    offset,
    what: { case: "message" as const, value: { seq: offset, offset } },
  }));
  return {
    log: { conversation: "tea" },
    after: BigInt(after),
    upto: BigInt(upto),
    entries,
  };
}

/** The answer to a subscription to "tea". */
export function subscribed(after: bigint, last = after) {
  return {
    case: "subscribed" as const,
    value: { logs: [{ log: { conversation: "tea" }, after, last }] },
  };
}
