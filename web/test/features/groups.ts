import {
  Join,
  Permission,
  Preset,
  Role,
  Who,
  codeOf,
  decodeProperties,
  encodeProperties,
} from "@quorate/client";
import { assert } from "chai";
import {
  becomes,
  group,
  next,
  refusal,
  texts,
  type Scenarios,
} from "./world.js";

export const groups: Scenarios = {
  async "TX-G01 TX-M82: a work group is by invitation, and can hide its past"(
    world,
  ) {
    const [ann, bob, eve] = await world.users("ann", "bob", "eve");
    const [anns, bobs] = await group([ann, bob], { policy: { past: false } });
    const eves = eve.conversation(anns.id);
    await anns.send("before");
    assert.notEqual(await refusal(eves.call("requestJoin", {})), "done");
    assert.isEmpty(await bobs.add([eve.user]));
    await anns.send("after");
    assert.equal(
      texts((await eves.history({ atLeastOffset: 0n })).messages),
      "after",
    );
  },

  async "TX-G02 TX-G11 TX-G12 TX-G13 TX-G14 TX-G15 TX-M54: a stranger asks, and the owner decides"(
    world,
  ) {
    const [ann, eve] = await world.users("ann", "eve");
    const [anns] = await group([ann], { preset: Preset.PUBLIC });
    const [annsLog, evesLog] = await Promise.all([
      ann.subscribe({ after: 0n }),
      eve.subscribe({ after: 0n }),
    ]);
    assert.isTrue(
      (await eve.conversation(anns.id).call("requestJoin", { text: "may I?" }))
        .pending,
    );
    assert.equal((await next(annsLog, "joinRequested")).user, eve.user);
    const requests = async () =>
      (await ann.call("listJoinRequests", {})).requests.map(
        ({ text, unread }) => [text, unread],
      );
    await becomes(requests, [["may I?", true]]);
    await ann.call("markRequestsRead", { join: true });
    await becomes(requests, [["may I?", false]]);
    await anns.call("decideJoin", { user: eve.user, accept: true });
    assert.isTrue((await next(evesLog, "joinDecided")).accepted);
    assert.equal(
      await refusal(anns.call("decideJoin", { user: eve.user })),
      "conflict",
    );
    await eve.conversation(anns.id).send("thanks");
  },

  async "TX-G03 TX-G16 TX-G23: who may join can be changed"(world) {
    const [ann, bob, eve] = await world.users("ann", "bob", "eve");
    const [anns] = await group([ann], { preset: Preset.MEETING });
    assert.isFalse(
      (await bob.conversation(anns.id).call("requestJoin", {})).pending,
    );
    await anns.call("setPolicy", { policy: { join: Join.NOBODY } });
    assert.oneOf(
      await refusal(eve.conversation(anns.id).call("requestJoin", {})),
      ["forbidden", "not_member"],
    );
    const { conversations, skipped } = await bob.call("getConversations", {
      conversations: [anns.id, "none"],
    });
    assert.deepEqual(
      [conversations[0]?.memberCount, skipped[0]?.subject],
      [2, "none"],
    );
  },

  async "TX-G08 TX-G30 TX-G39 TX-G40 TX-G41: ranks, titles and what a group shows of a member"(
    world,
  ) {
    const [ann, bob, eve] = await world.users("ann", "bob", "eve");
    const policy = {
      speak: Who.MANAGER,
      roles: { guest: { permissions: [Permission.SPEAK] } },
    };
    const [anns, , eves] = await group([ann, bob, eve], {
      preset: Preset.PUBLIC,
      managers: [bob.user],
      policy,
    });
    assert.deepEqual(
      (await anns.call("listMembers", { role: Role.MANAGER })).members.map(
        (m) => m.user,
      ),
      [bob.user],
    );
    assert.notEqual(await refusal(eves.send("hello")), "done");
    await anns.call("setMember", { user: eve.user, title: "guest" });
    await eves.send("hello");
    await eves.call("setMember", {
      nickname: "Evi",
      set: encodeProperties({ seat: 7 }),
    });
    const [member] = (await anns.call("getMembers", { users: [eve.user] }))
      .members;
    assert.deepEqual(
      [member?.nickname, decodeProperties(member!.properties)],
      ["Evi", { seat: 7 }],
    );
  },

  async "TX-G24 TX-G25: members hear what was changed"(world) {
    const [anns, bobs] = await group(await world.users("ann", "bob"));
    const log = await bobs.subscribe(0n);
    await anns.call("updateConversation", {
      name: "cake",
      set: encodeProperties({ topic: "jam" }),
    });
    assert.include(
      new TextDecoder().decode((await next(log, "updated")).changes),
      '"jam"',
    );
    assert.equal((await bobs.info()).name, "cake");
  },

  async "TX-G36: a ban ends the subscription, and keeps the user out until it is lifted"(
    world,
  ) {
    const [ann, eve] = await world.users("ann", "eve");
    const [anns, eves] = await group([ann, eve], { preset: Preset.MEETING });
    const log = await eves.subscribe();
    await anns.call("ban", {
      users: [eve.user],
      seconds: 3600,
      reason: "spam",
    });
    assert.equal(await refusal(next(log, "message")), "not_member");
    assert.equal(await refusal(eves.call("requestJoin", {})), "forbidden");
    assert.equal((await anns.call("listBans", {})).bans[0]?.reason, "spam");
    await anns.call("ban", { users: [eve.user], lift: true });
    await eves.call("requestJoin", {});
  },

  async "TX-M22: the app signs a user out"(world) {
    const app = await world.user("");
    const ann = await world.user("ann", { token: await world.token("ann") });
    // Tokens tell whole seconds: one of the kick's own second is still good.
    await becomes(async () => {
      await app.call("kickUser", { user: ann.user });
      return codeOf(ann.error);
    }, "unauthenticated");
  },
};
