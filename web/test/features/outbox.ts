import { Outbox, isNeedlessMark, textOf, type Media } from "@quorate/client";
import { assert } from "chai";
import { until } from "../lib/until.js";
import { becomes, group, refusal, texts, type Scenarios } from "./world.js";

export const outbox: Scenarios = {
  async "files that were sent offline survive two reloads, and arrive once and in order"(
    world,
  ) {
    const ann = await world.user("ann");
    const [tea] = await group([ann]);
    const content = "0123456789".repeat(230_000);
    const files = [
      new File([content], "茶.txt", { type: "text/plain" }),
      {
        file: new Blob(["hum"], { type: "audio/webm;codecs=opus" }),
        media: { seconds: 2.5 },
      },
      new Blob([]),
    ];
    const offline = new Outbox(world.offline("ann"), world.store());
    void offline.send(tea.id, "look", { files });
    void offline.send(tea.id, "after");
    const { clientId } = offline.unsent[0]!;
    await until(() => offline.progress(clientId)?.stored);
    assert.equal(await (await offline.file(clientId, 1))?.text(), "hum");
    offline.close();

    const interrupted = new Outbox(ann, world.store());
    await new Promise<void>((resolve) =>
      interrupted.subscribe(() => {
        if (interrupted.progress(clientId)?.bytes) resolve(interrupted.close());
      }),
    );
    const resumed = world.keep(new Outbox(ann, world.store()));
    const steps = new Set<number>();
    resumed.subscribe(() => steps.add(resumed.progress(clientId)?.bytes ?? 0));
    await becomes(() => world.store().all("unsent"), []);
    // Only the first step of each attempt has a fixed size.
    assert.deepEqual(
      [...[...steps].slice(0, 3), ...[...steps].slice(-2)],
      [0, 2 ** 17, 2 ** 18, 2_300_000, 2_300_003],
    );
    await becomes(async () => (await world.store().all("chats")).length, 0);

    const { messages } = await tea.history({ oldestFirst: true });
    assert.equal(texts(messages), "look,after");
    const [file, voice] = messages[0]!.elements
      .filter(({ what }) => what.case !== "text")
      .map(({ what }) => what.value as Media);
    assert.deepEqual([file!.name, voice!.seconds], ["茶.txt", 2.5]);
    assert.isTrue(
      (await (await tea.download(file!.fileId)).text()) === content,
    );
  },

  async "two tabs send a stored file once"(world) {
    const tabs = await world.users("ann", "ann");
    const [tea] = await group([tabs[0]]);
    const offline = new Outbox(world.offline("ann"), world.store());
    void offline.send(tea.id, "once", {
      files: [new Blob(["x".repeat(1_200_000)])],
    });
    await until(() => offline.progress(offline.unsent[0]!.clientId)?.stored);
    offline.close();
    const outboxes = tabs.map((tab) =>
      world.keep(new Outbox(tab, world.store())),
    );
    await becomes(() => world.store().all("unsent"), []);
    await becomes(() => outboxes.flatMap(({ unsent }) => unsent), []);
    assert.equal(texts((await tea.history()).messages), "once");
  },

  async "only a mark that lacks the membership is needless"(world) {
    const [ann, bob] = await world.users("ann", "bob");
    const [tea] = await group([ann]);
    const { id } = await tea.send("Hello");
    const outbox = world.keep(new Outbox(bob, world.store()));
    const conversation = tea.id;
    const needless = (call: Promise<unknown>) =>
      call.then(() => "accepted", isNeedlessMark);
    assert.deepEqual(
      await Promise.all(
        [
          outbox.call("moveCursor", { conversation, readSeq: 1n }),
          outbox.call("sendReceipts", { conversation, ids: [id] }),
          outbox.call("react", { conversation, id, emoji: "👍" }),
          outbox.call("moveCursor", { conversation: "missing", readSeq: 1n }),
        ].map(needless),
      ),
      [true, true, false, false],
    );
  },

  async "a refused file stays in the outbox until it is retried"(world) {
    const [ann, bob] = await world.users("ann", "bob");
    const [tea] = await group([ann]);
    const outbox = world.keep(new Outbox(bob, world.store()));
    assert.equal(
      await refusal(
        outbox.send(tea.id, "", { files: [{ uri: "a" } as never] }),
      ),
      "invalid",
    );
    assert.isUndefined(
      await outbox.send(tea.id, "", { files: [new Blob(["a"])] }),
    );
    assert.equal(outbox.unsent[0]?.failure?.code, "not_member");
    await tea.add([bob.user]);
    assert.isDefined(await outbox.retry(outbox.unsent[0]!.clientId));
    const [message] = (await bob.conversation(tea.id).history()).messages;
    assert.deepEqual(
      [message!.elements.length, textOf(message!), outbox.unsent],
      [1, undefined, []],
    );
  },
};
