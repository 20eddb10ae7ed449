import { LocalTimeline, MemoryStore, Timeline } from "@quorate/client";
import { expect, test } from "vitest";
import {
  batch,
  codes,
  outcome,
  pass,
  signedIn,
  subscribed,
} from "../lib/fake.js";

/** A page of history, read at offset 9. */
function page(seqs: number[], next = 0) {
  const messages = seqs.map((seq) => ({
    seq: BigInt(seq),
    offset: BigInt(seq),
  }));
  return {
    case: "messages" as const,
    value: { messages, more: next > 0, nextSeq: BigInt(next), lastOffset: 9n },
  };
}

/** Opens a timeline that holds 4 to 7 of 9 messages. */
async function inTheMiddle() {
  const world = await signedIn();
  const { node } = world;
  const timeline = new Timeline(world.tea, { at: { seq: 6n }, pageSize: 2 });
  await node.answer(await node.one("history"), page([6, 7], 8));
  await node.answer(await node.one("history"), page([5, 4], 3));
  await node.answer(await node.one("subscribe"), subscribed(9n));
  return {
    ...world,
    timeline,
    seqs: () => timeline.messages.map(({ seq }) => seq).join(),
  };
}

test.for([
  ["behind", [8, 9]],
  ["ahead of", [8, 9, 10, 11]],
] as const)(
  "a last page that is %s the log leaves no gap and no duplicate",
  async ([, last]) => {
    const { node, timeline, seqs } = await inTheMiddle();
    void timeline.loadNewer();
    const request = await node.one("history");
    await node.push({ logs: [batch(9, 10)] });
    expect(seqs()).toBe("4,5,6,7");
    await node.answer(request, page([...last]));
    await node.push({ logs: [batch(10, 12)] });
    expect(seqs()).toBe("4,5,6,7,8,9,10,11,12");
  },
);

test("a page from before a jump is not joined to the new messages", async () => {
  const { node, timeline, seqs } = await inTheMiddle();
  void timeline.loadOlder();
  const stale = await node.one("history");
  void timeline.jumpToLatest();
  await node.answer(await node.one("history"), page([9, 8], 7));
  await node.answer(stale, page([4, 3, 2], 1));
  expect(seqs()).toBe("8,9");
});

test("a timeline that starts over keeps its place", async () => {
  const { failOver, timeline, seqs } = await inTheMiddle();
  const node = await failOver();
  await node.refuse(await node.one("subscribe"), codes.startOver);
  await pass(20);
  const request = await node.one("history");
  expect(request.op.value).toMatchObject({ fromSeq: 7n, limit: 4 });
  await node.answer(request, page([7, 5, 4, 3], 2));
  expect([seqs(), timeline.moreNewer]).toEqual(["4,5,7", true]);
});

test("paging passes a long run of messages that the user cannot see", async () => {
  const { node, timeline, seqs } = await inTheMiddle();
  void timeline.loadOlder();
  await node.answer(await node.one("history"), page([4], 1));
  await node.answer(await node.one("history"), page([1]));
  expect(seqs()).toBe("1,4,5,6,7");
});

test("a jump that waits for the first page ends with the timeline", async () => {
  const timeline = new Timeline((await signedIn()).tea);
  const jump = outcome(timeline.jumpTo({ seq: 1n }));
  await pass();
  timeline.close();
  expect(await jump).toMatchObject({ code: "closed" });
  expect(await outcome(timeline.jumpTo("id" as never))).toMatchObject({
    code: "invalid",
  });
});

test("a local message that is inserted in the middle appears at the end", async () => {
  const { node, timeline } = await inTheMiddle();
  const local = new LocalTimeline(timeline, new MemoryStore());
  const { id } = await local.insert("note");
  expect(local.messages).toHaveLength(4);
  void timeline.loadNewer();
  await node.answer(await node.one("history"), page([8, 9]));
  expect(local.messages.at(-1)?.id).toBe(id);
});

test("a new message makes a new snapshot, without a look at the older messages", async () => {
  const { node, timeline } = await inTheMiddle();
  void timeline.loadNewer();
  await node.answer(await node.one("history"), page([8, 9]));
  const { getSnapshot, subscribe } = timeline;
  const before = getSnapshot();
  expect(getSnapshot()).toBe(before);
  const old = before.messages[1]!;
  let looks = 0;
  for (const key of Object.keys(old))
    Object.defineProperty(old, key, { get: () => void looks++ });
  const lengths: number[] = [];
  subscribe(() => lengths.push(getSnapshot().messages.length));
  await node.push({ logs: [batch(9, 10)] });
  expect([before.messages.length, lengths, looks]).toEqual([6, [7], 0]);
  expect(getSnapshot().messages[1]).toBe(old);
  expect([timeline.indexOf(10n), timeline.indexOf(11n)]).toEqual([6, -1]);
});
