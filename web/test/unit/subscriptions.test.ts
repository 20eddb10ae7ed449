import { expect, test } from "vitest";
import {
  batch,
  codes,
  outcome,
  pass,
  signedIn,
  subscribed,
} from "../lib/fake.js";

/** Follows "tea" from its beginning. `read` starts a reader that notes the offsets. */
async function following() {
  const world = await signedIn();
  const asked = world.tea.subscribe(0n);
  await world.node.answer(await world.node.one("subscribe"), subscribed(0n));
  const subscription = await asked;
  const got: number[] = [];
  const read = async () => {
    for await (const entry of subscription) got.push(Number(entry.offset));
  };
  return { ...world, subscription, got, read: () => outcome(read()) };
}

test("doubles are dropped, and a hole is read before what is behind it", async () => {
  const { node, got, read } = await following();
  void read();
  await node.push({ logs: [batch(0, 2), batch(1, 3), batch(5, 6)] });
  const request = await node.one("readLog");
  expect(request.op.value).toMatchObject({ after: 3n, atLeastOffset: 5n });
  expect(got).toEqual([1, 2, 3]);
  await node.answer(request, { case: "log", value: batch(3, 5) });
  expect(got).toEqual([1, 2, 3, 4, 5, 6]);
});

test("what is behind is read at once, and what is only announced after a second", async () => {
  const { node, got, read } = await following();
  void read();
  await node.push({ logs: [{ ...batch(0, 2), entries: [], behind: true }] });
  await node.answer(await node.one("readLog"), {
    case: "log",
    value: { ...batch(0, 2), last: 3n },
  });
  expect(await node.take()).toEqual([]);
  await pass(1000);
  await node.answer(await node.one("readLog"), {
    case: "log",
    value: batch(2, 3),
  });
  expect(got).toEqual([1, 2, 3]);
});

test("a slow reader loses nothing", async () => {
  const { node, got, read } = await following();
  await node.push({ logs: [batch(0, 600), batch(600, 700)] });
  void read();
  await node.answer(await node.one("readLog"), {
    case: "log",
    value: batch(600, 700),
  });
  expect(got).toEqual(Array.from({ length: 700 }, (_, i) => i + 1));
});

test("the next node is asked from where the last one stopped, until it agrees", async () => {
  const { node, failOver, got, read } = await following();
  void read();
  await node.push({ logs: [batch(0, 2)] });
  const next = await failOver();
  await next.answer(await next.one("subscribe"), {
    case: "subscribed",
    value: {
      logs: [
        { log: { conversation: "tea" }, error: { code: codes.unavailable } },
      ],
    },
  });
  await pass(20);
  const request = await next.one("subscribe");
  expect(request.op.value).toMatchObject({
    positions: [{ after: 2n, fromEnd: false }],
  });
  await next.push({ logs: [batch(2, 3)] }); // a push may overtake the answer
  await next.answer(request, subscribed(2n));
  expect(got).toEqual([1, 2, 3]);
});

test("a removed user gets what came before, and then not_member", async () => {
  const { node, got, read } = await following();
  await node.push({ logs: [{ ...batch(0, 2), last: 9n, ended: true }] });
  expect(await read()).toMatchObject({ code: "not_member" });
  expect(got).toEqual([1, 2]);
});

test("a position that is not kept ends it with start_over", async () => {
  const { node, read } = await following();
  const ended = read();
  await node.push({ logs: [batch(5, 6)] });
  await node.refuse(await node.one("readLog"), codes.startOver);
  expect(await ended).toMatchObject({ code: "start_over" });
});

test("a log is followed once, and again only after the node has let go", async () => {
  const { node, tea, subscription, read } = await following();
  const ended = read();
  expect(await outcome(tea.subscribe())).toMatchObject({ code: "exists" });
  subscription.close();
  const again = tea.subscribe();
  expect(await ended).toBeUndefined();
  await node.answer(await node.one("unsubscribe"));
  await node.answer(await node.one("subscribe"), subscribed(8n));
  expect((await again).position).toBe(8n);
});

test("many logs go into few requests", async () => {
  const { client, node } = await signedIn();
  for (let i = 0; i < 250; i++)
    void client.subscribe({ conversation: `c${i}` });
  expect(await node.take()).toHaveLength(3);
});
