import {
  Audience,
  Befriend,
  ChatList,
  Kind,
  Online,
  People,
  Relation,
  Role,
  Shelf,
  codeOf,
  decodeProperties,
  encodeProperties,
  type Client,
} from "@quorate/client";
import { assert } from "chai";
import { becomes, next, refusal, texts, type Scenarios } from "./world.js";

const contacts = async (client: Client, relation: Relation, list?: string) =>
  (await client.call("listContacts", { relation, list })).people.map(
    (person) => person.user,
  );

export const people: Scenarios = {
  async "TX-M07 TX-G58 TX-G59 TX-G60 TX-G61: profiles with custom fields"(
    world,
  ) {
    const [ann, phone, bob] = await world.users("ann", "ann", "bob");
    const own = world.keep(new People(phone));
    await ann.call("setProfile", {
      name: "Ann",
      set: encodeProperties({ likes: ["tea"] }),
    });
    await becomes(() => own.get(ann.user)?.profile?.name, "Ann");
    const { profile } = (await bob.call("getPeople", { users: [ann.user] }))
      .people[0]!;
    assert.deepEqual(decodeProperties(profile!.properties), { likes: ["tea"] });
  },

  async "TX-G72 TX-G73 TX-G75 TX-G77 TX-G80 TX-G81 TX-G83 TX-G85: a request, a friendship and its end"(
    world,
  ) {
    const [ann, bob] = await world.users("ann", "bob");
    const log = await bob.subscribe({ after: 0n });
    assert.isTrue(
      (await ann.call("addFriend", { user: bob.user, text: "hi" })).pending,
    );
    assert.equal((await next(log, "contactChanged")).user, ann.user);
    await becomes(() => contacts(bob, Relation.REQUESTS), [ann.user]);
    await bob.call("decideFriend", { user: ann.user, accept: true });
    await becomes(() => contacts(ann, Relation.FRIENDS), [bob.user]);
    await ann.call("setFriend", { user: bob.user, remark: "Bobby" });
    await ann.call("changeLabel", {
      shelf: Shelf.FRIEND_LISTS,
      name: "close",
      create: true,
      add: [bob.user],
    });
    assert.deepEqual(await contacts(ann, Relation.FRIENDS, "close"), [
      bob.user,
    ]);
    assert.containSubset(
      (await ann.call("getPeople", { users: [bob.user] })).people[0]?.contact,
      { friend: true, reverse: true, remark: "Bobby" },
    );
    await ann.call("removeFriends", { users: [bob.user] });
    await becomes(() => contacts(bob, Relation.FRIENDS), []);
  },

  async "TX-G74 TX-G76: a user takes anybody as a friend, or nobody"(world) {
    const [ann, bob, eve] = await world.users("ann", "bob", "eve");
    await bob.call("setProfile", { befriend: Befriend.ANYONE });
    await eve.call("setProfile", { befriend: Befriend.NOBODY });
    assert.isFalse((await ann.call("addFriend", { user: bob.user })).pending);
    assert.equal(
      await refusal(ann.call("addFriend", { user: eve.user })),
      "forbidden",
    );
  },

  async "TX-G90 TX-G91 TX-G94 TX-G95: a pair is the same for both, and a block silences it"(
    world,
  ) {
    const [ann, bob] = await world.users("ann", "bob");
    const { id } = await ann.call("openPair", { user: bob.user });
    assert.equal((await bob.call("openPair", { user: ann.user })).id, id);
    const list = world.keep(new ChatList(bob));
    await ann.conversation(id).send("hello");
    await becomes(() => list.get(id)?.peer, ann.user);
    await bob.call("blockUsers", { users: [ann.user] });
    assert.deepEqual(await contacts(bob, Relation.BLOCKED), [ann.user]);
    // The pair learns of the block a moment later. Whether Ann is told of it is the app's choice.
    const arrives = async () => {
      const said = `${Math.random()}`;
      await refusal(ann.conversation(id).send(said));
      return (
        texts(
          (await bob.conversation(id).history({ limit: 1, atLeastOffset: 0n }))
            .messages,
        ) === said
      );
    };
    await becomes(arrives, false);
    await bob.call("blockUsers", { users: [ann.user], unblock: true });
    await becomes(arrives, true);
  },

  async "TX-M08 TX-G64 TX-G66 TX-G67 TX-G68 TX-G71: presence and status, for those who may see them"(
    world,
  ) {
    const [ann, bob] = await world.users("ann", "bob");
    const people = world.keep(new People(bob));
    const presence = () => people.get(ann.user)?.presence;
    people.watch([ann.user]);
    await ann.call("setStatus", { status: "brewing" });
    await becomes(
      () => [presence()?.online, presence()?.status],
      [Online.YES, "brewing"],
    );
    await ann.call("setProfile", { presence: Audience.NOBODY });
    await becomes(
      () => presence()?.online ?? Online.UNSPECIFIED,
      Online.UNSPECIFIED,
    );
    await ann.call("setProfile", { presence: Audience.EVERYBODY });
    await ann.close();
    await becomes(
      () => [presence()?.online, presence()?.status],
      [Online.SIGNED_OUT, ""],
    );
    assert.equal(
      (await bob.call("getPeople", { users: [ann.user] })).people[0]?.presence
        ?.online,
      Online.SIGNED_OUT,
    );
  },

  async "TX-G63 TX-G70: friends are watched without being named"(world) {
    const [ann, bob] = await world.users("ann", "bob");
    const people = world.keep(new People(bob, { friends: true }));
    await ann.call("setProfile", { befriend: Befriend.ANYONE });
    await bob.call("addFriend", { user: ann.user });
    await ann.call("setProfile", { name: "Ann" });
    await becomes(
      () => [
        people.get(ann.user)?.profile?.name,
        people.get(ann.user)?.presence?.online,
      ],
      ["Ann", Online.YES],
    );
  },

  async "devices, rooms, mutes, unique conversations and tags"(world) {
    const ann = await world.user("ann", { tag: "phone", device: "old" });
    await ann.call("setDevice", { id: "d", service: "apns", token: "ab" });
    await ann.call("removeDevice", { id: "d" });
    const hall = ann.conversation(
      (await ann.call("createConversation", { kind: Kind.ROOM })).id,
    );
    await hall.call("enterRoom", {});
    await hall.call("leaveRoom", {});
    const bob = await world.user("bob");
    const tea = ann.conversation(
      (await ann.call("createConversation", { members: [bob.user] })).id,
    );
    await tea.call("setQuiet", { quiet: true });
    await tea.call("mute", { users: [bob.user] });
    assert.equal(
      await refusal(bob.conversation(tea.id).send("hello")),
      "muted",
    );
    await tea.call("setRole", { user: bob.user, role: Role.MANAGER });
    await tea.call("getCursors", {});
    await bob.call("listConversations", {});
    await bob.call("blockConversation", { conversation: hall.id });
    await tea.call("destroyConversation", {});
    const unique = { unique: true, members: [bob.user] };
    assert.equal(
      (await ann.call("createConversation", unique)).id,
      (await ann.call("createConversation", unique)).id,
    );
    await world.user("ann", { tag: "phone", device: "new" });
    await becomes(() => codeOf(ann.error), "conflict");
  },
};
