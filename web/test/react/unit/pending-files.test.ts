import {
  Client,
  MemoryStore,
  Outbox,
  text,
  textOf,
  type Socket,
  type Store,
} from "@quorate/client";
import { expect, onTestFinished, test } from "vitest";
import { LocalRecords } from "../../../react/src/hooks/local-records.js";
import { PendingFiles } from "../../../react/src/hooks/media/pending-files.js";
import { splitIntoMessages } from "../../../react/src/hooks/media/split.js";
import { FakeNode } from "../../lib/fake.js";
import { place, sample, withPosition } from "../../lib/photos.js";

/** A store that the kit takes for a durable one. While it is `full`, it refuses large records. */
function disk(): Store & { full: boolean } {
  const memory = new MemoryStore();
  return {
    full: false,
    get: (table, key) => memory.get(table, key),
    all: (table) => memory.all(table),
    delete: (table, key) => memory.delete(table, key),
    clear: () => memory.clear(),
    put(table, key, record) {
      return this.full && key.startsWith("kit file ")
        ? Promise.reject(new Error("the disk is full"))
        : memory.put(table, key, record);
    },
  };
}

/** Opens a tab that never gets a connection. */
function tab(store: Store) {
  const client = new Client({
    servers: ["ws://a"],
    app: "app",
    user: "tom",
    token: "t",
    WebSocket: FakeNode as unknown as new () => Socket,
  });
  onTestFinished(() => client.close());
  let closed = false;
  const isClosed = () => closed;
  const outbox = new Outbox(client, store);
  const errors: unknown[] = [];
  const records = new LocalRecords(client, store, isClosed);
  const pending = new PendingFiles(
    store,
    records,
    "tom",
    outbox,
    isClosed,
    (error) => errors.push(error),
  );
  return {
    pending,
    outbox,
    errors,
    files: () => pending.all.get(),
    close: () => void ((closed = true), outbox.close()),
  };
}

const photo = () =>
  new File([new Uint8Array(withPosition(sample("restarts.jpg")))], "a.jpg", {
    type: "image/jpeg",
  });
const notes = (content = "milk") =>
  new File([content], "notes.txt", { type: "text/plain" });
const chunksIn = async (store: Store) =>
  (await store.all("chats")).filter(({ kit }) => kit instanceof Uint8Array);

test("a message whose photo is being prepared is sent after a reload, stripped", async () => {
  const store = disk();
  const first = tab(store);
  first.pending.scale = () => new Promise(() => {});
  first.pending.add("tea", "", [photo()]);
  first.pending.send("tea", "", { ...text("Look"), mentions: ["ann"] });
  await expect.poll(() => first.files()[0]?.stored).toBe(true);
  expect(first.outbox.unsent).toEqual([]);
  first.close();

  const { pending, outbox } = tab(store);
  await pending.refresh();
  await expect.poll(() => outbox.unsent).toHaveLength(1);
  const { clientId, draft } = outbox.unsent[0]!;
  expect([textOf(draft), draft.mentions]).toEqual(["Look", ["ann"]]);
  const bytes = Buffer.from((await outbox.bytes(clientId, 0))!);
  expect(bytes.includes(place)).toBe(false);
  expect(bytes).toEqual(sample("restarts.jpg"));
});

test("photos and the text behind them have the same ids in every tab that sends them", async () => {
  const store = disk();
  const first = tab(store);
  first.pending.scale = () => new Promise(() => {});
  first.pending.add("tea", "", Array.from({ length: 11 }, photo));
  first.pending.send("tea", "", text("x".repeat(5000)));
  first.pending.sendText("tea", "", text("Nice?"));
  await expect.poll(() => first.files().every((one) => one.stored)).toBe(true);
  first.close();

  // The index is not written again, as after a reload just behind the outbox's write.
  const stale: Store = {
    ...store,
    put: async (table, key, record) => {
      if (key !== "kit files") await store.put(table, key, record);
    },
    delete: async () => {},
  };
  const sentBy = async ({ pending, outbox, files }: typeof first) => {
    await pending.refresh();
    expect(files()).toHaveLength(11);
    await expect.poll(files).toEqual([]);
    return outbox.unsent.map(({ clientId }) => clientId);
  };
  const ids = await sentBy(tab(stale));
  expect(new Set(ids).size).toBe(4);
  expect(ids).toEqual([...ids].sort());
  expect(await sentBy(tab(stale))).toEqual(ids);
  expect(await store.all("unsent")).toHaveLength(4);
});

test("two tabs share a draft's files, and what one sends leaves the other", async () => {
  const store = disk();
  const [a, b] = [tab(store), tab(store)];
  const long = "0123456789".repeat(120_000);
  a.pending.add("tea", "", [notes(long)]);
  await expect.poll(() => a.files()[0]?.stored).toBe(true);
  b.pending.add("coffee", "", [notes()]);
  await expect.poll(() => b.files()[0]?.stored).toBe(true);
  await b.pending.refresh();
  expect(b.pending.send("tea", "", {})).toBe(true);
  const { clientId } = b.outbox.unsent[0]!;
  await expect.poll(() => b.outbox.progress(clientId)?.stored).toBe(true);
  expect(await (await b.outbox.file(clientId, 0))!.text()).toBe(long);
  await a.pending.refresh();
  expect(a.files().map((one) => one.conversation)).toEqual(["coffee"]);

  a.pending.remove(a.files()[0]!.id);
  await b.outbox.discard(clientId);
  await expect.poll(() => chunksIn(store)).toEqual([]);
  expect([a.errors, b.errors]).toEqual([[], []]);
});

test("a file that the store refuses is reported, and named as lost after a reload", async () => {
  const store = disk();
  store.full = true;
  const first = tab(store);
  first.pending.add("tea", "", [notes()]);
  await expect
    .poll(() => first.errors)
    .toEqual([new Error("the disk is full")]);
  expect(first.files()).toMatchObject([{ status: "ready", stored: false }]);
  first.close();

  const { pending, outbox, files } = tab(store);
  await pending.refresh();
  expect(files()).toMatchObject([{ name: "notes.txt", status: "lost" }]);
  pending.send("tea", "", text("My list"));
  expect(outbox.unsent).toEqual([]);
  pending.remove(files()[0]!.id);
  expect(outbox.unsent.map(({ draft }) => textOf(draft))).toEqual(["My list"]);
});

test("a photo without a type is stripped too, and more than 100 files are refused", async () => {
  const { pending, outbox, files } = tab(new MemoryStore());
  pending.add(
    "tea",
    "",
    Array.from({ length: 101 }, () => notes()),
  );
  expect([files(), pending.overflow.get()]).toEqual([[], " tea"]);
  pending.add("tea", "", [new File([photo()], "scan")]);
  pending.send("tea", "", {});
  await expect
    .poll(() => outbox.unsent[0]?.files)
    .toMatchObject([{ name: "scan.jpg", size: sample("restarts.jpg").length }]);
});

test("without a store, files pass to the same user's next client", () => {
  const store = new MemoryStore();
  const first = tab(store);
  first.pending.add("tea", "", [notes()]);
  first.close();
  expect(tab(store).files()).toMatchObject([{ name: "notes.txt" }]);
});

test.for([
  ["Look", 23, 1, [10, 10, 3]],
  ["茶".repeat(1000), 10, 1, [4, 6]],
  ["x".repeat(5000), 2, 1, [0, 2]],
  ["", 3, 40 * 2 ** 20, [2, 1]],
] as const)("files are split at the limits: %#", ([caption, n, size, want]) => {
  const draft = { ...text(caption), thread: "t", replyTo: "m" };
  const files = Array.from({ length: n }, () => ({ name: "a.jpg", size }));
  const messages = splitIntoMessages(draft, files);
  expect(messages.map(({ files }) => files.length)).toEqual(want);
  expect(messages[0]!.draft).toEqual(draft);
  expect(messages[1]!.draft).toEqual({ thread: "t" });
});
