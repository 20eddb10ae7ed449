import { create, toBinary } from "@bufbuild/protobuf";
import { BinaryWriter } from "@bufbuild/protobuf/wire";
import { PingSchema, ServerFrameSchema, type Options } from "@quorate/client";
import { expect, onTestFinished, test, vi } from "vitest";
import { wholeFrameBytes } from "../../client/src/frames.js";
import { Deferred } from "../../client/src/pause.js";
import { FakeNode, fakeClient, pass } from "../lib/fake.js";

/** A WebTransport that stays silent until the test acts. */
class FakeSession {
  readonly opening = new Deferred<undefined>();
  readonly closing = new Deferred<WebTransportCloseInfo>();
  readonly ready = this.opening.promise;
  readonly closed = this.closing.promise;
  readonly close = vi.fn(() => this.closing.resolve({}));
  readonly write = vi.fn();
  node!: ReadableStreamDefaultController<Uint8Array>;

  constructor(readonly url: string) {}

  createBidirectionalStream() {
    return {
      readable: new ReadableStream<Uint8Array>({
        start: (node) => void (this.node = node),
      }),
      writable: new WritableStream({ write: this.write }),
    };
  }

  /** Opens, and sends a welcome and a ping in chunks of the given size. */
  async welcome(chunk = 1000) {
    this.opening.resolve(undefined);
    await pass();
    const writer = new BinaryWriter();
    for (const body of [
      { case: "welcome", value: { user: "t".repeat(200), chats: true } },
      { case: "ping", value: create(PingSchema) },
    ] as const)
      writer.bytes(
        toBinary(ServerFrameSchema, create(ServerFrameSchema, { body })),
      );
    const bytes = writer.finish();
    for (let at = 0; at < bytes.length; at += chunk)
      this.node.enqueue(bytes.subarray(at, at + chunk));
    await pass();
  }
}

async function start(options: Partial<Options>) {
  const sessions: FakeSession[] = [];
  vi.stubGlobal("WebSocket", FakeNode);
  vi.stubGlobal("WebTransport", function (url: string) {
    sessions.push(new FakeSession(url));
    return sessions.at(-1);
  });
  onTestFinished(() => void vi.unstubAllGlobals());
  const made = fakeClient({ servers: ["wss://a"], ...options });
  await pass();
  return { ...made, sessions, session: sessions[0]!, began: Date.now() };
}

const ahead = { webTransport: { headStartMillis: 300 } };

test.for<[Partial<Options>, string?]>([
  [{ servers: ["https://a:7400"] }, "https://a:7400/quorate.v1"],
  [{ servers: ["wss://a/ws"] }, "https://a/quorate.v1"],
  [{ servers: ["ws://a:1"], webTransport: true }, "https://a:1/quorate.v1"],
  [{ servers: ["ws://a"] }],
  [{ servers: ["wss://a/tenant"] }],
  [{ servers: ["wss://a?tenant=1"] }],
  [{ webTransport: false }],
  [{ WebSocket: FakeNode as never }],
])("with %j, WebTransport is tried at %s", async ([options, url]) => {
  const { sessions } = await start({ WebSocket: undefined, ...options });
  expect(sessions[0]?.url).toBe(url);
});

test.for([0, 300])(
  "blocked UDP costs the head start of %i ms, once",
  async (headStartMillis) => {
    const { client, dialled, session, sessions, began } = await start({
      webTransport: { headStartMillis },
    });
    const node = await (await dialled()).welcome();
    expect(Date.now() - began).toBe(headStartMillis);
    expect(client.transport).toBe("websocket");
    expect(session.close).toHaveBeenCalled();
    await session.welcome(); // too late
    expect(session.write).not.toHaveBeenCalled();
    await node.die();
    const next = await (await dialled()).welcome();
    expect(sessions).toHaveLength(1);
    vi.setSystemTime(Date.now() + 5 * 60_000);
    await next.die();
    expect(sessions).toHaveLength(2);
  },
);

test("a refused handshake ends the head start", async () => {
  const { dialled, session, began } = await start(ahead);
  session.opening.reject(new Error("no such ALPN"));
  expect((await dialled()).hello).toBeDefined();
  expect(Date.now()).toBe(began);
});

test.for([1, 7, 1000])("frames arrive in chunks of %i bytes", async (chunk) => {
  const { client, session } = await start(ahead);
  await session.welcome(chunk);
  expect(client.transport).toBe("webtransport");
  expect(session.write).toHaveBeenCalledTimes(2); // hello and pong
});

test("an impossible length is refused", () => {
  expect(() => wholeFrameBytes(Uint8Array.of(255, 255, 255, 127))).toThrow();
  expect(() => wholeFrameBytes(new Uint8Array(6).fill(128))).toThrow();
});

test("a close code means what it does on WebSocket", async () => {
  const { client, session } = await start(ahead);
  await session.welcome();
  session.node.close();
  session.closing.resolve({ closeCode: 9 });
  await pass();
  expect(client.error).toMatchObject({ code: "conflict" });
});

test.for([false, true])(
  "a session that falls silent is followed by WebSocket (welcomed: %s)",
  async (welcomed) => {
    const { dialled, session, sessions } = await start(ahead);
    if (welcomed) await session.welcome();
    else session.opening.resolve(undefined);
    await pass(12_500);
    expect((await dialled()).hello).toBeDefined();
    expect(sessions).toHaveLength(1);
  },
);
