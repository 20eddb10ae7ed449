import { assert } from "chai";
import { codeOf, startBot, textOf, type Conversation } from "@quorate/client";
import { until } from "../lib/until.js";
import { becomes, group, refusal, texts, type Scenarios } from "./world.js";

const history = async (chat: Conversation) =>
  texts(
    (await chat.history({ oldestFirst: true, atLeastOffset: 0n })).messages,
  );

export const bots: Scenarios = {
  async "a chat in slow mode delays no other, and its messages outlast the bot"(
    world,
  ) {
    const [eve, ann, bot] = await world.users("eve", "ann", "bot");
    const [eves, slow] = await group([eve, bot], {
      policy: { slowSeconds: 3600 },
    });
    const [anns] = await group([ann, bot]);
    let position = "";
    const save = (saved: string) => (position = saved);
    const first = await startBot(bot, {
      save,
      onMessage: (message, chat, signal) =>
        chat.send(`re ${textOf(message)}`, { clientId: message.id, signal }),
    });
    const waits = new Promise((resolve) => bot.on("refused", resolve));
    for (const text of ["a", "b", "c"]) await eves.send(text);
    await waits;
    assert.equal(await refusal(slow.send("behind", { wait: false })), "limit");
    await anns.send("ping");
    await until(async () => (await history(anns)).includes("re ping"));
    await first.stop();

    const got: unknown[] = [];
    const second = await startBot(bot, {
      position,
      save,
      async onMessage(message, chat) {
        if (chat.id === slow.id) await chat.send("now", { wait: false });
      },
      onError: (error, message) =>
        got.push(`${textOf(message!)} ${codeOf(error)}`),
    });
    await becomes(() => got.join(), "b limit,c limit");
    await bot.close();
    await second.done;
    assert.include(position, '"waiting":[]');
    assert.equal(
      await refusal(startBot(ann, { position: "{", onMessage() {} })),
      "invalid",
    );
  },

  async "a repeated send or stream finds the earlier one"(world) {
    const [bot] = await world.users("bot");
    const [chat] = await group([bot]);
    assert.isFalse((await chat.send("a", { clientId: "1" })).duplicate);
    assert.isTrue((await chat.send("b", { clientId: "1" })).duplicate);

    const first = await chat.stream("x", { clientId: "2" });
    await first.append("y");
    const second = await chat.stream("", { clientId: "2" });
    assert.equal(second.previous, "xy");
    await second.append(second.previous);
    await second.end("z");
    assert.equal(second.id, first.id);
    assert.isTrue((await chat.stream("", { clientId: "2" })).ended);
    assert.deepEqual((await chat.history()).messages.map(textOf), ["xyz", "a"]);
  },
};
