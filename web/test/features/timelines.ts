import { Timeline, textOf } from "@quorate/client";
import { assert } from "chai";
import { becomes, group, refusal, texts, type Scenarios } from "./world.js";

export const timelines: Scenarios = {
  async "a timeline opens at a message, pages both ways and rejoins the end"(
    world,
  ) {
    const [ann, bob] = await world.users("ann", "bob");
    const [anns, bobs] = await group([ann, bob]);
    const sent = await Promise.all(
      [..."abcdefghij"].map((one) => anns.send(one)),
    );
    const store = world.store();
    const end = world.keep(new Timeline(bobs, { pageSize: 2, store }));
    const middle = world.keep(
      new Timeline(bobs, { pageSize: 2, store, at: sent[4] }),
    );
    const shown = () => [middle.more, texts(middle.messages), middle.moreNewer];
    await becomes(shown, [true, "c,d,e,f", true]);
    await becomes(() => texts(end.messages), "i,j");

    await anns.send("k");
    await anns.edit(middle.messages[2]!, "E");
    await becomes(shown, [true, "c,d,E,f", true]);
    await Promise.all([middle.loadOlder(), middle.loadNewer()]);
    assert.deepEqual(shown(), [false, "a,b,c,d,E,f,g,h", true]);
    await becomes(
      async () =>
        texts((await store.get("timelines", bobs.id))?.messages ?? []),
      "i,j,k",
    );
    while (middle.moreNewer) await middle.loadNewer();
    await anns.send("l");
    await becomes(shown, [false, "a,b,c,d,E,f,g,h,i,j,k,l", false]);

    assert.equal(textOf((await end.jumpTo({ seq: 1n }))!), "a");
    assert.equal(textOf((await end.jumpTo({ seq: 999n }))!), "l");
    const [overtaken] = await Promise.all([
      end.jumpTo(sent[0]!),
      end.jumpTo({ seq: 6n }),
    ]);
    assert.deepEqual([overtaken, texts(end.messages)], [undefined, "d,E,f,g"]);
    await end.jumpToLatest();
    assert.deepEqual([texts(end.messages), end.moreNewer], ["k,l", false]);

    await bobs.call("hideMessages", { ids: [sent[0]!.id] });
    assert.equal(await refusal(end.jumpTo(sent[0]!)), "not_found");
    for (const at of [sent[0], { id: "" }]) {
      const lost = world.keep(new Timeline(bobs, { pageSize: 2, at }));
      const errors: string[] = [];
      lost.on("error", ({ message }) => errors.push(message));
      await becomes(
        () => [texts(lost.messages), errors],
        ["k,l", ["the timeline has no such message"]],
      );
    }
  },

  async "a jump to a reply finds it in its thread, and its root outside"(
    world,
  ) {
    const [tea] = await group([await world.user("ann")]);
    const root = await tea.send("root");
    const replies = await Promise.all(
      [1, 2, 3, 4].map((n) =>
        tea.send({ body: Uint8Array.of(48 + n), thread: root.id }),
      ),
    );
    await tea.send("last");
    const main = world.keep(
      new Timeline(tea, { pageSize: 1, withoutReplies: true }),
    );
    assert.equal((await main.jumpTo(replies[1]!))?.id, root.id);
    const thread = world.keep(
      new Timeline(tea, { pageSize: 1, thread: root.id }),
    );
    assert.equal((await thread.jumpTo(replies[2]!))?.id, replies[2]!.id);
    while (thread.moreNewer) await thread.loadNewer();
    while (thread.more) await thread.loadOlder();
    assert.equal(texts(thread.messages), "1,2,3,4");
  },
};
