// What an entry costs a timeline that holds 50,000 messages, with a store: npx vitest bench --run
import {
  Client,
  MemoryStore,
  Timeline,
  text,
  type Socket,
} from "@quorate/client";
import { bench, vi } from "vitest";
import { FakeNode, batch, pass, subscribed } from "./lib/fake.js";

vi.useFakeTimers({ toFake: ["setInterval", "clearInterval"] }); // the node answers no ping
const node = new FakeNode("ws://a");
const WebSocket = function () {
  return node;
} as unknown as new () => Socket;
const client = new Client({
  servers: [node.url],
  app: "app",
  token: "token",
  WebSocket,
});
await pass();
node.dispatchEvent(new Event("open"));
await node.welcome();

let offset = 50_000;
const timeline = new Timeline(client.conversation("tea"), {
  store: new MemoryStore(),
  pageSize: offset,
  maxGrowth: Infinity,
});
const messages = Array.from({ length: offset }, (_, i) => ({
  ...text(`message ${i}`),
  id: `m${i}`,
  seq: BigInt(offset - i),
}));
await node.answer(await node.one("history"), {
  case: "messages",
  value: { messages, lastOffset: BigInt(offset) },
});
await node.answer(await node.one("subscribe"), subscribed(BigInt(offset)));

bench(
  "a new message",
  async () => {
    await node.push({ logs: [batch(offset, ++offset)] });
    if (timeline.getSnapshot().messages.length !== offset)
      throw new Error("the message is missing");
  },
  { iterations: 500, throws: true },
);

bench(
  "a reaction",
  async () => {
    const log = batch(offset, ++offset);
    const what = {
      case: "reacted" as const,
      value: { seq: 1n, emoji: "x", count: offset },
    };
    await node.push({
      logs: [{ ...log, entries: [{ offset: log.upto, what }] }],
    });
    if (timeline.messages[0]?.reactions[0]?.count !== offset)
      throw new Error("the reaction is missing");
  },
  { iterations: 200, throws: true },
);
