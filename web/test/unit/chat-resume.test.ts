import { ChatList, MemoryStore } from "@quorate/client";
import { expect, test } from "vitest";
import { signedIn } from "../lib/fake.js";

const direct = (peerVersion: number, ...peers: string[]) =>
  peers.map((peer) => ({ conversation: peer, peer, peerVersion }));

const many = (length: number, digits: number) =>
  direct(1, ...Array.from({ length }, (_, i) => `${i}`.padStart(digits, "0")));

async function listing() {
  const world = await signedIn();
  const store = new MemoryStore();
  const list = new ChatList(world.client, { store, pageSize: 2 });
  await world.node.answer(await world.node.one("watchChats"));
  await world.node.push({
    chats: { reset: true, cursor: "1", chats: direct(1, "z", "y"), next: "y" },
  });
  return { ...world, list, store };
}

test("a list resumes with its cursor and peers, and keeps its pages", async () => {
  const { node, list, store, failOver } = await listing();
  void list.loadMore();
  await node.push({
    chats: { cursor: "2", chats: direct(2, "z", "x"), gone: ["y", "w"] },
  });
  await node.answer(await node.one("listChats"), {
    case: "chats",
    value: { chats: direct(1, "x", "w", "v"), next: "v" },
  });
  const next = await failOver();
  const { limit, resume, peers } = (await next.one("watchChats")).op.value;
  expect([limit, resume, peers]).toEqual([2, "2", { z: 2, x: 2, v: 1 }]);
  expect(list.current).toBe(false);
  await next.push({ chats: { cursor: "3", totals: { unread: 7n } } });
  expect(list.current).toBe(true);
  expect(list.chats.map((chat) => chat.peer)).toEqual(["z", "x", "v"]);
  expect((await store.get("chats", "list"))?.totals?.unread).toBe(7n);
  void list.loadMore();
  expect((await next.one("listChats")).op.value.after).toBe("v");
});

test("a new list gets a reset, even if the connection is lost before it", async () => {
  const { client, node, failOver } = await listing();
  new ChatList(client);
  const watch = await node.one("watchChats");
  expect(watch.op.value.resume).toBe("");
  await node.answer(watch);
  await node.push({ chats: { cursor: "of the earlier watch" } });
  const next = await failOver();
  expect((await next.one("watchChats")).op.value.resume).toBe("");
});

test.for([
  ["no cursor", {}],
  ["too many peers", { cursor: "2", chats: many(1000, 1) }],
  ["more peers than fit into a frame", { cursor: "2", chats: many(300, 60) }],
] as const)("with %s, a list does not resume", async ([, chats]) => {
  const { node, failOver } = await listing();
  await node.push({ chats });
  const next = await failOver();
  const { resume, peers } = (await next.one("watchChats")).op.value;
  expect([resume, peers]).toEqual(["", {}]);
});
