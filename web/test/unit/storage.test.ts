import { create } from "@bufbuild/protobuf";
import {
  MemoryStore,
  MessageSchema,
  Outbox,
  type FileSource,
  type Unsent,
} from "@quorate/client";
import { expect, test, vi } from "vitest";
import { KeyValueStore } from "../../client/src/key-value-store.js";
import { fakeClient, pass, signedIn } from "../lib/fake.js";
import { storageOver } from "../lib/storage.js";

const unsent = (clientId: string): Unsent => ({
  clientId,
  conversation: "tea",
  draft: {},
  millis: 1,
});

/** A file of two chunks. */
const file: FileSource = {
  size: 2 ** 19 + 1,
  type: "",
  read: (_, length) => Promise.resolve(new Uint8Array(length).fill(7)),
};

function device() {
  const disk = new Map<string, string>();
  return {
    disk,
    open: (writes?: number, name = "tom") =>
      new KeyValueStore(storageOver(disk, writes), name),
  };
}

test("the stored format stays readable", async () => {
  const { disk, open } = device();
  const note = {
    $: "bigint",
    $$: 2n ** 63n,
    b: Uint8Array.of(255),
    d: new Date(5),
    n: NaN,
  };
  const noted = (note: unknown) => ({
    chats: [],
    local: {
      inserted: [],
      hidden: [],
      notes: [["a", note] as [string, unknown]],
    },
  });
  await open().put("chats", "k", noted(note));
  expect([...disk]).toEqual([
    [
      "quorate/tom/chats/k",
      '1{"chats":[],"local":{"inserted":[],"hidden":[],"notes":[["a",{"$$":"bigint","$$$":{"$":"bigint","v":"9223372036854775808"},"b":{"$":"bytes","v":"/w=="},"d":{"$":"date","v":"5"},"n":{"$":"number","v":"NaN"}}]]}}',
    ],
  ]);
  await expect(open().put("chats", "k", noted(new Map()))).rejects.toThrow(
    "Map",
  );
  expect(await open().get("chats", "k")).toEqual(noted(note));
});

test("calls keep their order, and a damaged record is reported and hides no other", async () => {
  const disk = new Map([["quorate/tom/unsent/0", '1{"clientId']]);
  const onDamaged = vi.fn();
  const store = new KeyValueStore(storageOver(disk), "tom", { onDamaged });
  for (const id of "123") void store.put("unsent", id, unsent(id));
  void store.delete("unsent", "2");
  expect(await store.all("unsent")).toEqual([unsent("1"), unsent("3")]);
  expect(onDamaged).toHaveBeenCalledOnce();
});

test("a cached timeline is cut to what Android can read", async () => {
  const store = device().open();
  const messages = [1n, 2n].map((seq) =>
    create(MessageSchema, { seq, from: "茶".repeat(400_000) }),
  );
  await store.put("timelines", "tea", { messages, more: false });
  expect(await store.get("timelines", "tea")).toMatchObject({
    messages: [{ seq: 2n }],
    more: true,
  });
});

test.for([0, 1, 2, 3, 4])(
  "a clear that crashes after %i writes removes all or nothing",
  async (writes) => {
    const { open } = device();
    for (const id of "12") await open().put("unsent", id, unsent(id));
    await open(1, "tom/unsent").put("unsent", "1", unsent("1"));
    void open(writes).clear();
    await new Promise(setImmediate);
    expect(await open().all("unsent")).toHaveLength(writes === 0 ? 2 : 0);
    expect(await open(0, "tom/unsent").all("unsent")).toHaveLength(1);
  },
);

test.for([1, 2, 3, 4, 5])(
  "a file is whole or missing after a crash at write %i, and leaves nothing behind",
  async (writes) => {
    const { disk, open } = device();
    const crashing = new Outbox(fakeClient().client, open(writes));
    void crashing.send("tea", "", { files: [file] });
    await pass();
    const { clientId } = crashing.unsent[0]!;
    void crashing.discard(clientId);
    await pass();
    const next = new Outbox(fakeClient().client, open());
    await pass();
    expect(next.unsent).toHaveLength(1);
    expect((await next.bytes(clientId, 0))?.at(-1)).toBe(
      writes === 3 ? 7 : undefined,
    );
    await next.discard(clientId);
    expect([...disk.keys()]).toEqual([]);
  },
);

test.for(["discard", "clear"])(
  "a %s while a file is being stored leaves nothing behind",
  async (how) => {
    const { disk, open } = device();
    const store = open();
    const outbox = new Outbox(fakeClient().client, store);
    void outbox.send("tea", "", { files: [file] });
    await (how === "clear"
      ? store.clear()
      : outbox.discard(outbox.unsent[0]!.clientId));
    await pass();
    expect([...disk.keys()]).toEqual([]);
  },
);

test("an upload holds back only its own conversation, and runs even if the file is not stored", async () => {
  const { client, node } = await signedIn();
  const outbox = new Outbox(client, new MemoryStore(), { maxStoredBytes: 10 });
  const failed = vi.fn();
  outbox.on("error", failed);
  void outbox.send("tea", "", { files: [file] });
  void outbox.send("tea", "waits");
  void outbox.send("coffee", "goes");
  expect((await node.take()).map(({ op }) => op)).toMatchObject([
    { case: "beginUpload" },
    { value: { conversation: "coffee" } },
  ]);
  const { clientId } = outbox.unsent[0]!;
  expect([failed.mock.calls, outbox.progress(clientId)]).toMatchObject([
    [[{ code: "limit" }]],
    { stored: false },
  ]);
  await outbox.discard(clientId);
  expect((await node.one("sendMessage")).op.value).toMatchObject({
    conversation: "tea",
  });
});
