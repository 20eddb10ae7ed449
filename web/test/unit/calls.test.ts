import { expect, test } from "vitest";
import { codes, outcome, pass, signedIn } from "../lib/fake.js";

const sent = { case: "sent", value: { seq: 1n, offset: 7n } } as const;

test("numbers count per conversation and for the user, and reads have none", async () => {
  const { client, node, tea } = await signedIn();
  void tea.send("a");
  void client.conversation("cake").send("b");
  void tea.call("react", { id: "m", emoji: "x" });
  void client.call("setProfile", { name: "Tom" });
  void tea.history();
  const numbers = (await node.take()).map(({ op, n }) => `${op.case} ${n}`);
  expect(numbers.sort()).toEqual([
    "history 0",
    "react 2",
    "sendMessage 1",
    "sendMessage 1",
    "setProfile 1",
  ]);
});

test("what has no answer is sent again to the next node, in order and with its token", async () => {
  const { node, tea, failOver } = await signedIn();
  const calls = ["a", "b", "c"].map((text) => outcome(tea.send(text)));
  const first = await node.take();
  await node.answer(first[1]!, sent);
  await pass(100);
  const next = await failOver();
  const again = await next.take();
  expect(next.url).toBe("ws://b/");
  expect(next.hello?.instance).toEqual(node.hello?.instance);
  expect(again.map(({ n, op }) => [n, op])).toEqual([
    [1n, first[0]?.op],
    [3n, first[2]?.op],
  ]);
  expect(again[0]?.ageMillis).toBeGreaterThanOrEqual(100);
  await next.answer(again[0]!, sent);
  await next.refuse(again[1]!, codes.forbidden);
  expect(await Promise.all(calls)).toMatchObject([
    { seq: 1n },
    { seq: 1n },
    { code: "forbidden", unheard: true },
  ]);
});

test("a refused command holds back later ones of its conversation, and no others", async () => {
  const { client, node, tea } = await signedIn();
  void tea.send("a");
  await node.refuse(await node.one("sendMessage"), codes.unavailable);
  void tea.send("b");
  void tea.send("c");
  void client.conversation("cake").send("d");
  expect((await node.one("sendMessage")).op.value).toMatchObject({
    conversation: "cake",
  });
  await pass(20);
  await node.refuse(await node.one("sendMessage"), codes.unavailable);
  expect(await node.take()).toEqual([]);
  await pass(40);
  const probe = await node.one("sendMessage");
  expect(probe.n).toBe(1n);
  await node.answer(probe, sent);
  expect((await node.take()).map(({ n }) => n)).toEqual([2n, 3n]);
});

test("the window of 255 moves with the oldest command", async () => {
  const { node, tea } = await signedIn({}, 1000);
  for (let i = 0; i < 300; i++) void tea.send("a");
  const [oldest, ...others] = await node.take();
  expect(others).toHaveLength(254);
  for (const request of others) await node.answer(request, sent);
  expect(await node.take()).toEqual([]);
  await node.answer(oldest!, sent);
  expect(await node.take()).toHaveLength(45);
});

test("a call that was given up counts as in flight, and is not sent again", async () => {
  const { node, tea, failOver } = await signedIn({}, 1);
  const stop = new AbortController();
  const call = outcome(tea.send("a", { signal: stop.signal }));
  await node.one("sendMessage");
  stop.abort();
  void tea.info();
  expect(await call).toMatchObject({ name: "AbortError" });
  expect(await node.take()).toEqual([]);
  await (await failOver()).one("getConversation");
});

test("a transient message has no number and is never sent twice", async () => {
  const { node, tea, failOver } = await signedIn();
  const call = outcome(tea.send({ transient: true }));
  expect((await node.one("sendMessage")).n).toBe(0n);
  expect(await (await failOver()).take()).toEqual([]);
  expect(await call).toMatchObject({ code: "unavailable" });
});

test("a read asks for at least what the client has seen", async () => {
  const { node, tea } = await signedIn();
  void tea.send("a");
  await node.answer(await node.one("sendMessage"), sent);
  void tea.history();
  expect((await node.one("history")).op.value).toMatchObject({
    atLeastOffset: 7n,
  });
  void tea.history({ atLeastOffset: 0n });
  expect((await node.one("history")).op.value).toMatchObject({
    atLeastOffset: 0n,
  });
});

test("too large a request and too many calls are refused at once", async () => {
  const { node, tea } = await signedIn({ maxPending: 1 });
  expect(await outcome(tea.send("x".repeat(20_000)))).toMatchObject({
    code: "limit",
  });
  void tea.send("a");
  expect(await outcome(tea.send("b"))).toMatchObject({ code: "limit" });
  expect((await node.one("sendMessage")).n).toBe(1n);
});

test("a new session gets rooms and watches back, before the changes that wait", async () => {
  const { client, node, failOver } = await signedIn();
  void client.call("enterRoom", { conversation: "hall" });
  void client.call("watchChats", { limit: 5 });
  void client.call("watchPeople", { add: ["ann", "bob"], friends: true });
  for (const request of await node.take()) await node.answer(request);
  void client.call("watchPeople", { remove: ["bob"] });
  await node.one("watchPeople");
  const next = await failOver();
  const again = await next.take();
  again.sort((a, b) => a.op.case!.localeCompare(b.op.case!));
  expect(again.map(({ op }) => op.value)).toMatchObject([
    { conversation: "hall" },
    { limit: 5 },
    { add: ["ann", "bob"], friends: true },
  ]);
  await next.answer(again[2]!);
  expect((await next.one("watchPeople")).op.value).toMatchObject({
    remove: ["bob"],
  });
});
