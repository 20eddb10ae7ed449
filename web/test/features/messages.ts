import {
  Timeline,
  text,
  textOf,
  typingType,
  type Message,
} from "@quorate/client";
import { assert } from "chai";
import { until } from "../lib/until.js";
import {
  becomes,
  group,
  next,
  refusal,
  texts,
  type Scenarios,
} from "./world.js";

export const messages: Scenarios = {
  async "TX-M31 TX-M33 TX-M41 TX-M84: elements, custom data, a quote, and who the sender was"(
    world,
  ) {
    const [ann, bob] = await world.users("ann", "bob");
    const [anns, bobs] = await group([ann, bob]);
    await anns.call("setMember", { nickname: "Annie" });
    const log = await bobs.subscribe();
    const asked = await bobs.send("where are you?");
    await anns.send({
      elements: [
        { what: { case: "location", value: { latitude: 1.5, longitude: 2 } } },
        { what: { case: "text", value: "here 茶" } },
      ],
      custom: new Uint8Array([0, 255]),
      replyTo: asked.id,
      quote: "where",
      forwarded: true,
      platform: "web",
    });
    await next(log, "message");
    const got = await next(log, "message");
    assert.containSubset(got, {
      conversation: anns.id,
      forwarded: true,
      platform: "web",
      reply: { id: asked.id, quote: "where" },
      sender: { nickname: "Annie" },
    });
    assert.containSubset(got.elements[0], {
      what: { case: "location", value: { latitude: 1.5 } },
    });
    assert.deepEqual([textOf(got), [...got.custom]], ["here 茶", [0, 255]]);
  },

  async "TX-M26: a send with the same client id is the first one, from another client too"(
    world,
  ) {
    const [ann, again] = await world.users("ann", "ann");
    const [anns] = await group([ann]);
    const first = await anns.send({ ...text("once"), clientId: "one" });
    assert.equal(
      (
        await again
          .conversation(anns.id)
          .send({ ...text("once"), clientId: "one" })
      ).id,
      first.id,
    );
    assert.deepEqual(
      (await anns.history()).messages.map((m) => m.clientId),
      ["one"],
    );
  },

  async "TX-M66 TX-M86 TX-M87 TX-M97: edits do not overwrite each other, and a timeline shows edits and recalls"(
    world,
  ) {
    const [anns, bobs] = await group(await world.users("ann", "bob"));
    const timeline = world.keep(new Timeline(bobs));
    await anns.send("tea");
    const [read] = (await anns.history()).messages as [Message];
    await anns.edit(read, "green tea");
    assert.equal(await refusal(anns.edit(read, "black tea")), "conflict");
    await becomes(() => texts(timeline.messages), "green tea");
    await anns.recall(read.id);
    await becomes(() => timeline.messages[0]?.recalled, true);
  },

  async "reactions and pins reach a timeline"(world) {
    const [anns, bobs] = await group(await world.users("ann", "bob"));
    const { id } = await anns.send("tea");
    const timeline = world.keep(new Timeline(bobs));
    const reactions = () =>
      timeline.messages[0]?.reactions.map(({ emoji, count, own }) => [
        emoji,
        count,
        own,
      ]);
    await Promise.all(
      [anns, bobs].map((talk) => talk.call("react", { id, emoji: "👍" })),
    );
    await becomes(reactions, [["👍", 2, true]]);
    await bobs.call("react", { id, emoji: "👍", remove: true });
    await becomes(reactions, [["👍", 1, false]]);
    assert.deepEqual(
      (await bobs.call("listReactors", { id, emoji: "👍" })).users,
      [anns.client.user],
    );
    await anns.call("pinMessage", { id });
    await becomes(() => timeline.messages[0]?.pinned, true);
    assert.equal(texts((await bobs.call("listPinned", {})).messages), "tea");
    assert.equal(
      texts((await bobs.call("getMessages", { ids: [id] })).messages),
      "tea",
    );
  },

  async "TX-M40 TX-M117 TX-M118 TX-M119 TX-M120: extensions with compare-and-set"(
    world,
  ) {
    const [anns, bobs] = await group(await world.users("ann", "bob"), {
      policy: { extensions: true },
    });
    const { id } = await anns.send({ ...text("who pours?"), extensible: true });
    const claim = (value: string) => ({
      id,
      changes: [{ key: "pours", value, version: 0n }],
    });
    assert.isEmpty((await anns.call("setExtensions", claim("ann"))).extensions);
    assert.equal(
      (await bobs.call("setExtensions", claim("bob"))).extensions[0]?.value,
      "ann",
    );
    assert.lengthOf((await bobs.call("getExtensions", { id })).extensions, 1);
    await anns.call("setExtensions", { id, clear: true });
    assert.isEmpty((await bobs.call("getExtensions", { id })).extensions);
  },

  async "TX-M36 TX-M101 TX-M102 TX-M103 TX-M104 TX-M105 TX-M106: receipts"(
    world,
  ) {
    const [anns, bobs, eves] = await group(
      await world.users("ann", "bob", "eve"),
      { policy: { receipts: true } },
    );
    const log = await anns.subscribe();
    const heard: number[] = [];
    anns.client.on("receipt", ({ read }) => heard.push(read));
    const { id } = await anns.send({ ...text("seen?"), askReceipts: true });
    assert.isTrue((await next(log, "message")).asksReceipts);
    await bobs.call("sendReceipts", { ids: [id] });
    await becomes(() => heard.at(-1), 1);
    assert.containSubset(
      (await anns.call("getReceipts", { ids: [id] })).receipts,
      [{ read: 1, audience: 2 }],
    );
    assert.deepEqual((await anns.call("listReaders", { id })).users, [
      bobs.client.user,
    ]);
    assert.deepEqual(
      (await anns.call("listReaders", { id, unread: true })).users,
      [eves.client.user],
    );
    assert.equal(
      (await bobs.client.call("getUnread", { conversations: [bobs.id] }))
        .unreads[0]?.count,
      1n,
    );
  },

  async "typing reaches who follows, and is not stored"(world) {
    const [anns, bobs] = await group(await world.users("ann", "bob"));
    let heard: Message | undefined;
    bobs.client.on("transient", (message) => (heard = message));
    await bobs.subscribe();
    await until(() => (anns.typing(), heard)); // any one may be dropped
    assert.containSubset(heard, {
      conversation: anns.id,
      from: anns.client.user,
      contentType: typingType,
    });
    assert.isEmpty((await bobs.history()).messages);
  },

  async "more sends than the window holds are all stored, once"(world) {
    const [anns] = await group(await world.users("ann"));
    const sent = await Promise.all(
      Array.from({ length: 300 }, (_, i) => anns.send(`${i}`)),
    );
    assert.equal(new Set(sent.map(({ seq }) => seq)).size, 300);
    const timeline = world.keep(new Timeline(anns, { pageSize: 120 }));
    await becomes(() => timeline.messages.length, 120);
    while (timeline.more) await timeline.loadOlder();
    assert.deepEqual(
      timeline.messages.map(({ seq }) => Number(seq)),
      sent.map((_, i) => i + 1),
    );
  },
};
