// What the cache keeps beside opened chats: prefetched chats, threads and thumbnails.
import { create, type MessageInitShape } from "@bufbuild/protobuf";
import {
  ChatList,
  ChatSchema,
  Kind,
  MemoryStore,
  MessageSchema,
  Timeline,
  text,
  textOf,
  type Options,
  type Store,
} from "@quorate/client";
import { expect, test, vi } from "vitest";
import {
  codes,
  fakeClient,
  pass,
  signedIn,
  type FakeNode,
} from "../lib/fake.js";

type Init = MessageInitShape<typeof MessageSchema>;

const keysOf = async (store: Store) =>
  (await store.all("timelines")).map(({ conversation }) => conversation);

const save = (store: Store, key: string, ...messages: Init[]) =>
  store.put("timelines", key, {
    conversation: key,
    messages: messages.map((one) => create(MessageSchema, one)),
    more: false,
    offset: 1n,
    opened: 1,
    withoutReplies: false,
  });

/** Answers the one request, which must be for a page, and returns its conversation. */
async function servePage(node: FakeNode, body = "hello") {
  const request = await node.one("history");
  await node.answer(request, {
    case: "messages",
    value: { messages: [{ seq: 1n, ...text(body) }], lastOffset: 1n },
  });
  return request.op.value.conversation;
}

const unreadChat = (conversation: string, active = 1, more = {}) => ({
  conversation,
  unread: 1n,
  lastOffset: 1n,
  activeMillis: BigInt(active),
  ...more,
});

async function withList(
  store: Store,
  options?: Partial<Options>,
  prefetch?: boolean,
) {
  const { client, node } = await signedIn(options);
  new ChatList(client, { store, prefetch });
  for (const request of await node.take())
    await node.answer(
      request,
      request.op.case === "getUnread"
        ? { case: "unreads", value: {} }
        : undefined,
    );
  return { client, node };
}

test("a busy list prefetches its newest 20 unread chats, one at a time, without rooms", async () => {
  const store = new MemoryStore();
  const { node } = await withList(store);
  const chats = Array.from({ length: 22 }, (_, i) => unreadChat(`c${i}`, i));
  chats.push(
    unreadChat("room", 50, { kind: Kind.ROOM }),
    unreadChat("read", 51, { unread: 0n }),
  );
  for (let n = 0; n < 5; n++) {
    await node.push({ chats: { reset: true, chats } });
    await pass(450);
  }
  for (let i = 21; i >= 2; i--) expect(await servePage(node)).toBe(`c${i}`);
  await pass(5000);
  expect([await node.take(), (await keysOf(store)).length]).toEqual([[], 20]);

  // A new message costs a read of the log, not another page.
  await node.push({
    chats: { chats: [unreadChat("c21", 60, { lastOffset: 2n })] },
  });
  await pass(2000);
  await node.answer(await node.one("getUnread"), {
    case: "unreads",
    value: { unreads: [{ conversation: "c21", lastOffset: 2n }] },
  });
  expect((await node.one("readLog")).op.value.after).toBe(1n);
});

test.for([true, false])(
  "prefetching waits for the foreground (prefetch: %s)",
  async (prefetch) => {
    const { client, node } = await withList(
      new MemoryStore(),
      { background: true },
      prefetch,
    );
    await node.push({ chats: { reset: true, chats: [unreadChat("tea")] } });
    await pass(5000);
    void client.setForeground(true);
    await node.answer(await node.one("setForeground"));
    await pass(2000);
    expect(await node.take()).toHaveLength(prefetch ? 1 : 0);
  },
);

test("a prefetched chat displaces no opened one, and is not fetched again if it does not fit", async () => {
  const store = new MemoryStore();
  await save(store, "opened", { seq: 1n, ...text("x".repeat(3000)) });
  const { node } = await withList(store, { cacheBytes: 5600 });
  const event = { chats: { reset: true, chats: [unreadChat("tea")] } };
  await node.push(event);
  await pass(2000);
  await servePage(node, "y".repeat(2000));
  await node.push(event);
  await pass(5000);
  expect([await node.take(), await keysOf(store)]).toEqual([[], ["opened"]]);
});

test("offline, a thread that was never opened shows the replies in its chat", async () => {
  const store = new MemoryStore();
  await save(
    store,
    "tea",
    { seq: 1n, id: "root", ...text("where?") },
    { seq: 2n, thread: "root", ...text("here") },
    { seq: 3n, thread: "other", ...text("no") },
  );
  const { client } = fakeClient({ user: "tom" });
  const thread = new Timeline(client.conversation("tea"), {
    store,
    thread: "root",
  });
  await pass();
  expect(thread.messages.map(textOf)).toEqual(["here"]);
});

const photo: Init = {
  seq: 1n,
  elements: [{ what: { case: "image", value: { fileId: "f" } } }],
};

const bytes = Uint8Array.of(1, 2, 3);

const fetchImage = () =>
  vi.fn(() =>
    Promise.resolve({
      ...({} as Response),
      ok: true,
      status: 206,
      headers: new Headers({ "Content-Type": "image/png" }),
      arrayBuffer: () => Promise.resolve(bytes.buffer),
    }),
  );

/** Stores a chat, a thread, and the thumbnail of a photo in the chat. */
async function withThumbnail(message = photo) {
  const store = new MemoryStore();
  await save(store, "tea", message);
  await save(store, "~thread root tea");
  const fetch = fetchImage();
  const { node, tea } = await signedIn({ fetch });
  const shown = tea.thumbnail("f", { store });
  const requests = await node.take();
  const named = (name: string) => requests.find(({ op }) => op.case === name)!;
  await node.answer(named("getFileLinks"), {
    case: "fileLinks",
    value: { links: [{ thumbnail: { url: "/small", size: 3n } }] },
  });
  for (const got of [await shown, await tea.thumbnail("f", { store })])
    expect(got).toEqual({ bytes, type: "image/png" });
  expect(fetch).toHaveBeenCalledTimes(1);
  expect(await keysOf(store)).toHaveLength(3);
  const report = (unread: object) =>
    node.answer(named("getUnread"), {
      case: "unreads",
      value: { unreads: [{ conversation: "tea", ...unread }] },
    });
  return { store, node, report };
}

test("a chat that is opened at the start reads what it has missed once", async () => {
  const store = new MemoryStore();
  await save(store, "tea", { seq: 1n });
  const { node, tea } = await signedIn();
  const timeline = new Timeline(tea, { store });
  const requests = await node.take();
  const named = (name: string) => requests.find(({ op }) => op.case === name)!;
  await node.answer(named("getUnread"), {
    case: "unreads",
    value: { unreads: [{ conversation: "tea", lastOffset: 2n }] },
  });
  expect(await node.take()).toEqual([]);
  const entry = { what: { case: "message", value: { seq: 2n } } } as const;
  await node.answer(named("readLog"), {
    case: "log",
    value: { after: 1n, upto: 2n, last: 2n, entries: [entry] },
  });
  await pass(1000);
  expect(timeline.messages).toHaveLength(2);
  expect(await store.all("timelines")).toMatchObject([{ offset: 2n }]);
});

test("one read of the log recalls a photo with its thumbnail, and brings a thread its reply", async () => {
  const { store, node, report } = await withThumbnail();
  await report({ lastOffset: 4n });
  const entries = [
    { what: { case: "recalled", value: { seq: 1n, recalled: true } } },
    { what: { case: "message", value: { seq: 2n, thread: "root" } } },
    { what: { case: "message", value: { seq: 3n } } },
  ] as const;
  await node.answer(await node.one("readLog"), {
    case: "log",
    value: { after: 1n, upto: 4n, last: 4n, entries: [...entries] },
  });
  await pass(1000);
  expect(await store.all("timelines")).toMatchObject([
    { messages: [{ recalled: true }, { seq: 2n }, { seq: 3n }] },
    { messages: [{ seq: 2n }] },
  ]);
});

test("a thumbnail disappears with its message", async () => {
  const disappearsMillis = BigInt(Date.now() + 60_000);
  const { store } = await withThumbnail({ ...photo, disappearsMillis });
  await pass(66_000);
  expect(await keysOf(store)).toEqual(["tea", "~thread root tea"]);
});

test.for([1, 2, 3, 4, 5, 6, 7, 8])(
  "offline, a preview leaves the store if it falls due at reading %i of the clock",
  async (reading) => {
    const store = new MemoryStore();
    const { client } = fakeClient({ user: "tom" });
    const due = client.serverMillis + 1;
    const last = { seq: 1n, disappearsMillis: BigInt(due) };
    await store.put("chats", "list", {
      chats: [create(ChatSchema, { conversation: "tea", last })],
    });
    let readings = 0;
    vi.spyOn(client, "serverMillis", "get").mockImplementation(() =>
      ++readings < reading ? due - 1 : due,
    );
    new ChatList(client, { store });
    await pass(2000);
    const { chats } = (await store.get("chats", "list"))!;
    expect(chats.map((chat) => chat.last)).toEqual([undefined]);
  },
);

test("a chat that the user has left takes its threads and thumbnails with it", async () => {
  const { store, node, report } = await withThumbnail();
  await report({ error: { code: codes.notMember } });
  await node.refuse(await node.one("history"), codes.notMember);
  expect(await keysOf(store)).toEqual([]);
});

test("a thumbnail does not wait long for its chat's page, and is stored when that comes", async () => {
  const store = new MemoryStore();
  const { node, tea } = await signedIn({ fetch: fetchImage() });
  const shown = vi.fn();
  void tea.thumbnail("f", { store }).then(shown);
  await node.answer(await node.one("getFileLinks"), {
    case: "fileLinks",
    value: { links: [{ thumbnail: { url: "/small", size: 3n } }] },
  });
  const page = await node.one("history");
  await pass(2000);
  expect(shown).toHaveBeenCalledWith({ bytes, type: "image/png" });
  await node.answer(page, {
    case: "messages",
    value: { messages: [photo], lastOffset: 1n },
  });
  await pass(1000);
  expect(await keysOf(store)).toEqual(["tea", "~thumbnail f tea"]);
});

test.for([false, true])(
  "a thumbnail goes whose photo another tab has recalled (asked for: %s)",
  async (asked) => {
    const store = new MemoryStore();
    await save(store, "tea", { seq: 1n, recalled: true });
    await save(store, "~thumbnail f tea", { body: bytes });
    const { client } = fakeClient({ user: "tom" });
    const shown = vi.fn();
    if (asked)
      client
        .conversation("tea")
        .thumbnail("f", { store })
        .then(shown, () => {});
    else new ChatList(client, { store });
    await pass(1000);
    expect([shown.mock.calls, await keysOf(store)]).toEqual([[], ["tea"]]);
  },
);

test("a prefetched chat follows the list only in the foreground", async () => {
  const { client, node } = await withList(new MemoryStore());
  await node.push({ chats: { reset: true, chats: [unreadChat("tea")] } });
  await pass(2000);
  await servePage(node);
  void client.setForeground(false);
  await node.answer(await node.one("setForeground"));
  await node.push({
    chats: { chats: [unreadChat("tea", 2, { lastOffset: 2n })] },
  });
  await pass(5000);
  expect(await node.take()).toEqual([]);
  void client.setForeground(true);
  expect((await node.take()).map(({ op }) => op.case).sort()).toEqual([
    "getUnread",
    "setForeground",
  ]);
});

test("a chat whose prefetch has failed gets another when it is unread again", async () => {
  const { node } = await withList(new MemoryStore());
  await node.push({ chats: { reset: true, chats: [unreadChat("tea")] } });
  await pass(2000);
  await node.refuse(await node.one("history"), codes.forbidden);
  for (const unread of [0n, 1n])
    await node.push({ chats: { chats: [unreadChat("tea", 2, { unread })] } });
  await pass(2000);
  expect(await servePage(node)).toBe("tea");
});
