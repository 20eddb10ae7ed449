import { create, type MessageInitShape } from "@bufbuild/protobuf";
import {
  ChatList,
  MemoryStore,
  MessageSchema,
  Outbox,
  People,
  Timeline,
  codeOf,
  textOf,
  type Draft,
  type LogEntrySchema,
} from "@quorate/client";
import { expect, test, vi } from "vitest";
import {
  batch,
  codes,
  fakeClient,
  pass,
  signedIn,
  subscribed,
} from "../lib/fake.js";

const chat = (conversation: string, active: number, pinned = false) => ({
  conversation,
  activeMillis: BigInt(active),
  pinned,
});

async function listing(store?: MemoryStore) {
  const world = await signedIn();
  const list = new ChatList(world.client, { store });
  await world.node.answer(await world.node.one("watchChats"));
  await world.node.push({
    chats: {
      reset: true,
      chats: [chat("a", 9), chat("b", 8)],
      next: "after b",
    },
  });
  return {
    ...world,
    list,
    order: () => list.chats.map((chat) => chat.conversation).join(""),
  };
}

test("pinned chats come first, then the later, then the higher id", async () => {
  const { node, order } = await listing();
  await node.push({
    chats: { chats: [chat("c", 9), chat("d", 1, true), chat("b", 10)] },
  });
  expect(order()).toBe("dbca");
});

test("a page never replaces what an event has told", async () => {
  const { node, list, order } = await listing();
  void list.loadMore();
  const request = await node.one("listChats");
  await node.push({
    chats: { chats: [chat("c", 20), chat("f", 1)], gone: ["d"] },
  });
  expect(order()).toBe("cab"); // f waits for the chats before it
  await node.answer(request, {
    case: "chats",
    value: { chats: [chat("c", 7), chat("d", 6), chat("e", 5)] },
  });
  expect([order(), list.more]).toEqual(["cabef", false]);
});

test("a page that was asked for before a reset is dropped", async () => {
  const { node, list, order } = await listing();
  void list.loadMore();
  const request = await node.one("listChats");
  await node.push({
    chats: { reset: true, chats: [chat("z", 9)], next: "after z" },
  });
  await node.answer(request, {
    case: "chats",
    value: { chats: [chat("c", 7)] },
  });
  const again = await node.one("listChats");
  expect(again.op.value).toMatchObject({ after: "after z" });
  await node.answer(again, { case: "chats", value: { chats: [chat("y", 6)] } });
  expect(order()).toBe("zy");
});

test("after a reset the list is as long as before", async () => {
  const { node, list, order } = await listing();
  void list.loadMore();
  await node.answer(await node.one("listChats"), {
    case: "chats",
    value: { chats: [chat("c", 7)], next: "after c" },
  });
  await node.push({
    chats: {
      reset: true,
      chats: [chat("c", 10), chat("a", 9)],
      next: "after a",
    },
  });
  expect(order()).toBe("abc");
  await node.answer(await node.one("listChats"), {
    case: "chats",
    value: { chats: [chat("b", 8)], next: "after b" },
  });
  expect([order(), await node.take()]).toEqual(["cab", []]);
});

test("without a node the list comes from the store", async () => {
  const store = new MemoryStore();
  await listing(store);
  const list = new ChatList(fakeClient().client, { store });
  await pass();
  expect(list).toMatchObject({
    current: false,
    chats: [{ conversation: "a" }, { conversation: "b" }],
  });
});

function page(from: number, downTo: number, lastOffset = from) {
  const messages = batch(downTo - 1, from)
    .entries.map((entry) => entry.what.value)
    .reverse();
  return {
    case: "messages" as const,
    value: { messages, more: downTo > 1, lastOffset: BigInt(lastOffset) },
  };
}

async function reading(store?: MemoryStore) {
  const world = await signedIn();
  const timeline = new Timeline(world.tea, { store });
  await world.node.answer(await world.node.one("history"), page(4, 3));
  await world.node.answer(await world.node.one("subscribe"), subscribed(4n));
  return {
    ...world,
    timeline,
    seqs: () => timeline.messages.map((message) => Number(message.seq)),
  };
}

test("an older page gets the entries that came while it was on its way", async () => {
  const { node, timeline, seqs } = await reading();
  void timeline.loadOlder();
  const request = await node.one("history");
  const entries = [
    { offset: 5n, what: { case: "hidden" as const, value: { seqs: [1n] } } },
    {
      offset: 6n,
      actor: "tom",
      what: {
        case: "reacted" as const,
        value: { seq: 2n, emoji: "x", count: 1 },
      },
    },
  ];
  await node.push({ logs: [{ ...batch(4, 6), entries }] });
  await node.answer(request, page(3, 1, 4));
  expect([seqs(), timeline.more]).toEqual([[2, 3, 4], false]);
  expect(timeline.messages[0]?.reactions).toMatchObject([
    { emoji: "x", count: 1, own: true },
  ]);
});

test("TX-M83: a timeline shows what is stored until it is read, and starts over if its position is not kept", async () => {
  const store = new MemoryStore();
  await (await reading(store)).node.push({ logs: [batch(4, 5)] });
  const { node, tea } = await signedIn();
  const timeline = new Timeline(tea, { store });
  const seqs = () => timeline.messages.map((message) => Number(message.seq));
  const catchUp = (await node.take()).find(({ op }) => op.case === "readLog");
  await node.refuse(catchUp!, codes.startOver);
  const first = await node.one("history");
  expect(seqs()).toEqual([3, 4, 5]);
  await node.answer(first, page(4, 3, 5)); // the app has deleted one
  expect(seqs()).toEqual([3, 4]);
  await node.refuse(await node.one("subscribe"), codes.startOver);
  await pass(20);
  await node.answer(await node.one("history"), page(9, 8));
  expect(seqs()).toEqual([8, 9]);
});

test("a timeline that stays open drops its oldest messages", async () => {
  const { node, timeline, seqs } = await reading();
  for (let at = 4; at < 1204; at += 100)
    await node.push({ logs: [batch(at, at + 100)] });
  expect([seqs().length, seqs()[0], timeline.more]).toEqual([1000, 205, true]);
});

test("a stream skips repeated pieces, and reads lost ones", async () => {
  const { node, timeline } = await reading();
  const message = (text: string) => ({
    id: "s",
    seq: 5n,
    streaming: true,
    body: new TextEncoder().encode(text),
  });
  const piece = (at: number, text: string) =>
    node.push({ pieces: [{ conversation: "tea", id: "s", at, text }] });
  const answer = async (text: string) =>
    node.answer(await node.one("getMessages"), {
      case: "messages",
      value: { messages: [message(text)] },
    });
  const shown = () => textOf(timeline.messages.at(-1)!);
  const what = { case: "message" as const, value: message("茶") };
  await piece(3, "a");
  await node.push({
    logs: [{ ...batch(4, 5), entries: [{ offset: 5n, what }] }],
  });
  await piece(3, "a");
  await piece(5, "c");
  await piece(6, "d");
  expect(shown()).toBe("茶a");
  await answer("茶abc");
  expect(shown()).toBe("茶abcd");
  await pass(2000);
  await node.push({});
  await pass(2000);
  await answer("茶abcde");
  expect(shown()).toBe("茶abcde");
});

test("a quote goes with its message", async () => {
  const { node, timeline } = await reading();
  const reply = { seq: 5n, reply: { seq: 4n, quote: "oops" } };
  const entries = [
    { offset: 5n, what: { case: "message" as const, value: reply } },
    { offset: 6n, what: { case: "recalled" as const, value: { seq: 4n } } },
  ];
  await node.push({ logs: [{ ...batch(4, 6), entries }] });
  expect(timeline.messages.at(-1)?.reply).toMatchObject({ seq: 4n, quote: "" });
});

test("a recalled reply loses what it quoted", async () => {
  const { node, timeline } = await reading();
  await node.push(
    entry(5, {
      case: "message",
      value: { seq: 5n, reply: { seq: 4n, quote: "oops" } },
    }),
  );
  await node.push(
    entry(6, { case: "recalled", value: { seq: 5n, recalled: true } }),
  );
  expect(timeline.messages.at(-1)?.reply).toBeUndefined();
});

test("receipts are read for own messages that were sent elsewhere while the client was offline", async () => {
  const { timeline, failOver } = await reading();
  const next = await failOver();
  await next.answer(await next.one("subscribe"), subscribed(4n, 5n));
  const own = (seq: number) =>
    entry(seq, {
      case: "message",
      value: {
        id: `m${seq}`,
        seq: BigInt(seq),
        from: "tom",
        asksReceipts: true,
      },
    });
  await next.push(own(5));
  const receipts = [{ id: "m5", read: 2 }];
  await next.answer(await next.one("getReceipts"), {
    case: "receipts",
    value: { receipts },
  });
  await next.push(own(6));
  expect([timeline.receipt("m5")?.read, await next.take()]).toEqual([2, []]);
});

test("users whose watch was refused can be named again", async () => {
  const { client, node } = await signedIn();
  const people = new People(client);
  await node.answer(await node.one("watchPeople"));
  people.watch(["ann", ""]);
  await node.refuse(await node.one("watchPeople"), codes.forbidden);
  people.watch(["ann", ""]);
  expect((await node.one("watchPeople")).op.value).toMatchObject({
    add: ["ann"],
  });
});

test("a list is not current when its client has ended", async () => {
  const { node, list } = await listing();
  await node.die(4009);
  expect(list.current).toBe(false);
});

test("a message that has waited a day for a node is not sent again", async () => {
  const { client, node, dialled } = await signedIn();
  const outbox = new Outbox(client, new MemoryStore());
  void outbox.send("tea", "a");
  await node.one("sendMessage");
  await node.die();
  vi.setSystemTime(Date.now() + 24 * 3600_000);
  expect(await (await (await dialled()).welcome()).take()).toEqual([]);
  expect(outbox.unsent).toMatchObject([{ failure: { code: "too_old" } }]);
});

test("the next outbox sends what is left, one at a time and before anything new", async () => {
  const store = new MemoryStore();
  const offline = new Outbox(fakeClient().client, store);
  void offline.send("tea", "a");
  void offline.send("tea", "b");
  await pass();
  const { client, node } = await signedIn();
  const outbox = new Outbox(client, store);
  void outbox.send("tea", "c");
  let flushed = false;
  void outbox.flush().then(() => (flushed = true));
  const [a, b] = offline.unsent;
  const next = async (fields: object) => {
    const requests = await node.take();
    expect(requests.map(({ op }) => op.value)).toMatchObject([fields]);
    expect(flushed).toBe(false);
    return requests[0]!;
  };
  const sent = { case: "sent", value: {} } as const;
  await node.answer(await next({ clientId: a?.clientId }), sent);
  await node.refuse(await next({ clientId: b?.clientId }), codes.forbidden);
  await node.answer(await next({}), sent);
  expect(flushed).toBe(true);
  expect(await store.all("unsent")).toMatchObject([
    { clientId: b?.clientId, failure: { code: "forbidden" } },
  ]);
});

test("flush fails when the client ends", async () => {
  const { client } = fakeClient();
  const outbox = new Outbox(client, new MemoryStore());
  void outbox.send("tea", "a");
  const failure = outbox.flush().catch(codeOf);
  await pass();
  await client.close();
  expect(await failure).toBe("closed");
});

test("a message that the cluster may have forgotten is not sent again", async () => {
  const store = new MemoryStore();
  const { client, node } = await signedIn();
  await store.put("unsent", "1", {
    clientId: "1",
    conversation: "tea",
    draft: {},
    millis: Date.now() - 24 * 3600_000,
  });
  const outbox = new Outbox(client, store);
  expect(await node.take()).toEqual([]);
  expect(outbox.unsent).toMatchObject([{ failure: { code: "too_old" } }]);
});

test("a store that fails is an event, and the message is sent", async () => {
  const store = new MemoryStore();
  vi.spyOn(store, "put").mockRejectedValue(new Error("the disk is full"));
  const { client, node } = await signedIn();
  const outbox = new Outbox(client, store);
  const failed = vi.fn();
  outbox.on("error", failed);
  void outbox.send("tea", "a");
  await node.one("sendMessage");
  expect(failed).toHaveBeenCalledOnce();
});

type What = MessageInitShape<typeof LogEntrySchema>["what"];

/** An event with one entry in the log of "tea". */
const entry = (offset: number, what: What) => ({
  logs: [
    {
      ...batch(offset - 1, offset),
      entries: [{ offset: BigInt(offset), what }],
    },
  ],
});

const storedSeqs = async (store: MemoryStore) =>
  (await store.get("timelines", "tea"))?.messages.map(({ seq }) => Number(seq));

test("a timeline and its store drop what retention has removed", async () => {
  const store = new MemoryStore();
  const { node, timeline, seqs } = await reading(store);
  await node.push(entry(5, { case: "trimmed", value: { uptoSeq: 3n } }));
  expect([seqs(), timeline.more, await storedSeqs(store)]).toEqual([
    [4],
    false,
    [4],
  ]);
});

test("a timeline reads again what was rewritten, once, and only if it holds some of it", async () => {
  const { node, seqs } = await reading();
  await node.push(
    entry(5, { case: "rewritten", value: { fromSeq: 1n, uptoSeq: 2n } }),
  );
  expect(await node.take()).toEqual([]);
  for (const offset of [6, 7])
    await node.push(
      entry(offset, { case: "rewritten", value: { fromSeq: 4n, uptoSeq: 4n } }),
    );
  await node.answer(await node.one("history"), page(3, 1, 7));
  expect([seqs(), await node.take()]).toEqual([[1, 2, 3], []]);
});

test("an older page that was read before a rewrite is read again", async () => {
  const { node, timeline, seqs } = await reading();
  void timeline.loadOlder();
  const request = await node.one("history");
  await node.push(
    entry(5, { case: "rewritten", value: { fromSeq: 1n, uptoSeq: 1n } }),
  );
  await node.answer(request, page(3, 1, 4));
  await node.answer(await node.one("history"), page(3, 2, 5));
  expect(seqs()).toEqual([2, 3, 4]);
});

test("a timeline is empty while the user has no access, and resumes when they join", async () => {
  const store = new MemoryStore();
  const { node, timeline, seqs } = await reading(store);
  await node.push({ logs: [{ ...batch(4, 4), ended: true }] });
  await node.answer(await node.one("unsubscribe"));
  await pass(20);
  await node.refuse(await node.one("history"), codes.notMember);
  expect([seqs(), await storedSeqs(store)]).toEqual([[], undefined]);
  await pass(40);
  await node.answer(await node.one("subscribe"), {
    case: "subscribed",
    value: { logs: [{}] },
  });
  await node.refuse(await node.one("history"), codes.notMember);
  expect(timeline.error).toMatchObject({ code: "not_member" });
  const what = { case: "joined" as const, value: { conversation: "tea" } };
  await node.push({ logs: [{ upto: 1n, entries: [{ offset: 1n, what }] }] });
  await node.answer(await node.one("history"), page(9, 8));
  expect([seqs(), timeline.error]).toEqual([[8, 9], undefined]);
});

test("two timelines and a subscription follow one conversation, and outlive each other", async () => {
  const { node, tea, timeline } = await reading();
  const resubscribe = async () => {
    await node.answer(await node.one("unsubscribe"));
    await node.answer(await node.one("subscribe"), subscribed(4n));
  };
  const second = new Timeline(tea);
  await node.answer(await node.one("history"), page(4, 3));
  await resubscribe();
  const subscribing = tea.subscribe();
  await resubscribe();
  await node.push({ logs: [batch(4, 5)] });
  timeline.close();
  await node.push({ logs: [batch(5, 6)] });
  expect([timeline.messages.length, second.messages.length]).toEqual([3, 4]);
  expect((await (await subscribing).next()).offset).toBe(5n);
  expect(await node.take()).toEqual([]);
});

test("stored timelines that are not open are checked, and read only if their log has moved", async () => {
  const store = new MemoryStore();
  for (const conversation of ["left", "same", "tea"]) {
    const messages = [create(MessageSchema, { conversation, seq: 1n })];
    await store.put("timelines", conversation, {
      messages,
      more: false,
      offset: 4n,
    });
  }
  const { client, node } = await signedIn();
  new ChatList(client, { store });
  const check = (await node.take()).find(({ op }) => op.case === "getUnread");
  const unreads = [
    { conversation: "left", error: { code: codes.notMember } },
    { conversation: "same", lastOffset: 4n },
    { conversation: "tea", lastOffset: 5n },
  ];
  await node.answer(check!, { case: "unreads", value: { unreads } });
  await node.refuse(await node.one("history"), codes.notMember);
  await node.answer(await node.one("readLog"), {
    case: "log",
    value: { ...batch(4, 5), last: 5n },
  });
  await pass(500); // writes are gathered
  expect(await store.all("timelines")).toMatchObject([
    { offset: 4n },
    { offset: 5n, messages: [{ seq: 1n }, { seq: 5n }] },
  ]);
  await node.push({ chats: { gone: ["tea", "never stored"] } });
  expect((await node.one("getUnread")).op.value).toMatchObject({
    conversations: ["tea"],
  });
});

test("a stored timeline of an earlier release is found through the stored list", async () => {
  const store = new MemoryStore();
  const messages = [create(MessageSchema, { seq: 1n })];
  await store.put("timelines", "a", { messages, more: false });
  await listing(store);
  const { client, node } = await signedIn();
  new ChatList(client, { store });
  const check = (await node.take()).find(({ op }) => op.case === "getUnread");
  expect(check?.op.value).toMatchObject({ conversations: ["a"] });
});

test("the watch of chats ends with the last list", async () => {
  const { client, node, list } = await listing();
  const second = new ChatList(client, { pageSize: 10 });
  const watch = await node.one("watchChats");
  expect(watch.op.value).toMatchObject({ limit: 50 });
  await node.answer(watch);
  list.close();
  expect(await node.take()).toEqual([]);
  second.close();
  expect((await node.one("watchChats")).op.value).toMatchObject({ stop: true });
});

test("closing one People keeps what another watches", async () => {
  const { client, node } = await signedIn();
  const [first, second] = [new People(client), new People(client)];
  first.watch(["ann", "bob"]);
  second.watch(["bob"]);
  for (let i = 0; i < 4; i++) await node.answer(await node.one("watchPeople"));
  await node.push({ people: [{ user: "ann" }, { user: "bob" }] });
  first.close();
  expect((await node.one("watchPeople")).op.value).toMatchObject({
    remove: ["ann"],
    clear: false,
  });
  expect([second.get("ann"), second.get("bob")?.user]).toEqual([
    undefined,
    "bob",
  ]);
});

test("People forgets an ex-friend, also one from while it was offline", async () => {
  const { client, node, failOver } = await signedIn();
  const people = new People(client, { friends: true });
  const users = ["ann", "bob", "cat"];
  const known = () => users.filter((user) => people.get(user));
  await node.answer(await node.one("watchPeople"));
  await node.push({ people: users.map((user) => ({ user })) });
  await node.push({ people: [{ user: "ann", unwatched: true }] });
  expect(known()).toEqual(["bob", "cat"]);
  const next = await failOver();
  const [watch, check] = await next.take();
  expect(watch?.op.value).toMatchObject({ reportUnwatched: true });
  const found = [{ user: "bob" }, { user: "cat", contact: { friend: true } }];
  await next.answer(check!, { case: "people", value: { people: found } });
  expect(known()).toEqual(["cat"]);
});

test.for(["being stored", "waiting for a node", "held by another outbox"])(
  "a message that is discarded while %s is not sent",
  async (state) => {
    const store = new MemoryStore();
    const { client, dialled } = fakeClient();
    const outbox = new Outbox(client, store);
    const regretted = outbox.send("tea", "regretted");
    void outbox.send("tea", "meant");
    if (state !== "being stored") await pass();
    if (state === "held by another outbox") {
      new Outbox(client, store);
      await pass();
    }
    await outbox.discard(outbox.unsent[0]!.clientId);
    const node = await (await dialled()).welcome();
    const sent = (await node.take()).map(({ op }) => textOf(op.value as Draft));
    expect(new Set(sent)).toEqual(new Set(["meant"]));
    expect([await regretted, (await store.all("unsent")).length]).toEqual([
      undefined,
      1,
    ]);
  },
);
