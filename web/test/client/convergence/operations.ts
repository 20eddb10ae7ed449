// The random operations. The cluster refuses many of them, which is part of the test.
import {
  Audience,
  Join,
  Kind,
  Notify,
  Preset,
  text,
  type Client,
  type Conversation,
} from "@quorate/client";
import type { Random } from "../../lib/random.js";
import { until } from "../../lib/until.js";
import type { Run, Talk, User } from "./run.js";
import type { Screen } from "./screen.js";

/** What was drawn for one operation. */
interface Draw {
  run: Run;
  random: Random;
  user: User;
  other: User;
  talk: Talk;
  /** One of the conversation's latest messages, if it has any. */
  message?: Talk["messages"][number];
  /** The user's acting device, and the conversation through it. */
  client: Client;
  chat: Conversation;
  /** The conversation through the app's back end. */
  appChat: Conversation;
  screen: Screen;
  /** A text that no other operation uses. */
  word: string;
}

type Operations = Record<string, [weight: number, (draw: Draw) => unknown]>;

/** Returns the conversation through the sender of the drawn message. */
async function asSender({ run, message, talk, chat }: Draw) {
  return message && run.users.includes(message.from)
    ? (await run.as(message.from)).conversation(talk.id)
    : chat;
}

async function send(draw: Draw): Promise<void> {
  const { random, chat, word, message, other, talk, user } = draw;
  const quoting = message && random.oneIn(3);
  const { id, seq } = await chat.send({
    ...text(`quotable ${word}`),
    replyTo: quoting ? message.id : undefined,
    quote: quoting ? "quotable" : undefined,
    mentions: random.oneIn(3) ? [other.id] : [],
    askReceipts: random.oneIn(3),
    uncounted: random.oneIn(10),
    unlisted: random.oneIn(10),
  });
  talk.messages.push({ id, seq, from: user });
}

const messages: Operations = {
  send: [30, send],
  edit: [
    4,
    async (d) =>
      (await asSender(d)).call("editMessage", {
        id: d.message?.id,
        ...text(`edited ${d.word}`),
      }),
  ],
  recall: [3, async (d) => (await asSender(d)).recall(d.message?.id ?? "")],
  react: [
    7,
    ({ chat, message, random }) =>
      chat.call("react", {
        id: message?.id,
        emoji: random.pick(["👍", "🎉", "☕"]),
        remove: random.oneIn(4),
      }),
  ],
  pin: [
    3,
    ({ appChat, message, random }) =>
      appChat.call("pinMessage", { id: message?.id, unpin: random.oneIn(3) }),
  ],
  hide: [
    3,
    ({ chat, message }) =>
      chat.call("hideMessages", { ids: [message?.id ?? ""] }),
  ],
  clear: [
    1,
    ({ chat, random }) =>
      chat.call("clearHistory", { deleteChat: random.oneIn(2) }),
  ],
  read: [4, ({ chat, message }) => chat.markRead(message?.seq ?? 0n)],
  readAll: [1, ({ client }) => client.call("markAllRead", {})],
  receipt: [
    3,
    ({ chat, talk }) =>
      chat.call("sendReceipts", {
        ids: talk.messages.slice(-5).map(({ id }) => id),
      }),
  ],
};

const conversations: Operations = {
  create: [
    1,
    ({ run, user, other }) =>
      run.addGroup(Preset.WORK, [...new Set([user, other])]),
  ],
  directChat: [
    3,
    async ({ run, client, user, other, screen }) => {
      const { id } = await client.call("openPair", { user: other.id });
      if (!run.talks.some((talk) => talk.id === id))
        run.talks.push({ id, users: [user, other], messages: [] });
      await client.conversation(id).send("hello");
      (user.screen ?? screen).openTimeline(id);
    },
  ],
  temporary: [
    1,
    async ({ run, client, user, other }) => {
      const { id } = await client.call("createConversation", {
        kind: Kind.TEMPORARY,
        ttlSeconds: 2,
        members: [other.id],
      });
      run.talks.push({
        id,
        users: [user, other],
        messages: [],
        temporary: true,
      });
      other.screen?.openTimeline(id);
      await client.conversation(id).send("soon gone");
    },
  ],
  destroy: [
    1,
    ({ run, talk, appChat }) =>
      run.talks.indexOf(talk) > 2 && appChat.call("destroyConversation", {}),
  ],
  add: [
    5,
    ({ appChat, talk, other }) => {
      if (!talk.users.includes(other)) talk.users.push(other);
      return appChat.add([other.id]);
    },
  ],
  join: [2, ({ chat }) => chat.call("requestJoin", {})],
  leave: [2, ({ chat, user }) => chat.remove([user.id])],
  ban: [
    2,
    ({ appChat, other, random }) =>
      appChat.call("ban", { users: [other.id], lift: random.oneIn(2) }),
  ],
  rename: [
    2,
    ({ appChat, word }) => appChat.call("updateConversation", { name: word }),
  ],
  policy: [
    1,
    ({ appChat, random }) =>
      appChat.call("setPolicy", {
        policy: {
          past: random.oneIn(2),
          join: random.pick([Join.ANYONE, Join.INVITED]),
        },
      }),
  ],
  notify: [
    2,
    ({ client, talk, random }) =>
      client.call("setNotify", {
        conversations: [talk.id],
        notify: random.pick([Notify.ALL, Notify.QUIET, Notify.NOTHING]),
      }),
  ],
  pinChat: [
    2,
    ({ client, talk, random }) =>
      client.call("setChats", {
        conversations: [talk.id],
        pinned: random.oneIn(2),
      }),
  ],
  draft: [
    1,
    ({ client, talk, random, word }) =>
      client.call("setChats", {
        conversations: [talk.id],
        draft: random.pick([word, ""]),
      }),
  ],
};

const people: Operations = {
  profile: [
    4,
    ({ client, word, random }) =>
      client.call("setProfile", {
        name: word,
        presence: random.pick([Audience.EVERYBODY, Audience.FRIENDS]),
      }),
  ],
  status: [1, ({ client, word }) => client.call("setStatus", { status: word })],
  befriend: [
    4,
    async ({ run, client, user, other }) => {
      await client.call("addFriend", { user: other.id });
      await (await run.as(other)).call("addFriend", { user: user.id });
    },
  ],
  unfriend: [
    2,
    ({ client, other, random }) =>
      client.call("removeFriends", {
        users: [other.id],
        oneWay: random.oneIn(3),
      }),
  ],
  remark: [
    1,
    ({ client, other, word }) =>
      client.call("setFriend", { user: other.id, remark: word }),
  ],
  block: [
    2,
    ({ client, other, random }) =>
      client.call("blockUsers", {
        users: [other.id],
        unblock: random.oneIn(2),
      }),
  ],
  quit: [
    2,
    ({ client, user }) => {
      user.client = undefined;
      return client.close();
    },
  ],
};

/** Removes a random one of at least two views, and returns it. */
function takeSpare<T>(views: T[], random: Random): T | undefined {
  return views.length > 1
    ? views.splice(random.below(views.length), 1)[0]
    : undefined;
}

/** Loading waits for a connection, so the test does not wait for it. */
function inBackground(loading: Promise<unknown>): void {
  loading.catch(() => {});
}

const screens: Operations = {
  disconnect: [3, ({ screen }) => screen.network.cut()],
  reconnect: [4, ({ screen }) => screen.network.restore()],
  reload: [1, ({ screen }) => screen.reload()],
  openTimeline: [3, ({ screen, talk }) => screen.openTimeline(talk.id)],
  closeTimeline: [
    2,
    ({ screen, random }) => takeSpare(screen.timelines, random)?.close(),
  ],
  loadOlder: [
    3,
    ({ screen, random }) =>
      inBackground(random.pick(screen.timelines).loadOlder()),
  ],
  jump: [
    4,
    ({ screen, random }) =>
      inBackground(
        random.pick(screen.timelines).jumpTo({ seq: BigInt(random.below(4)) }),
      ),
  ],
  openTimelineAt: [
    2,
    ({ screen, talk, random }) =>
      screen.openTimeline(talk.id, { seq: BigInt(random.below(4)) }),
  ],
  loadNewer: [
    2,
    ({ screen, random }) =>
      inBackground(random.pick(screen.timelines).loadNewer()),
  ],
  openList: [1, ({ screen }) => screen.openList()],
  closeList: [
    1,
    ({ screen, random }) => takeSpare(screen.lists, random)?.close(),
  ],
  loadMore: [
    2,
    ({ screen, random }) => inBackground(random.pick(screen.lists).loadMore()),
  ],
  openPeople: [1, ({ screen, random }) => screen.openPeople(random.oneIn(2))],
  closePeople: [
    1,
    ({ screen, random }) => takeSpare(screen.people, random)?.view.close(),
  ],
  watch: [
    4,
    ({ screen, random, other }) => {
      const { view, named } = random.pick(screen.people);
      named.add(other.id);
      view.watch([other.id]);
    },
  ],
  unwatch: [
    2,
    ({ screen, random, other }) => {
      const { view, named } = random.pick(screen.people);
      named.delete(other.id);
      view.unwatch([other.id]);
    },
  ],
};

/** These take seconds, so they have no weight: each round has one of them. */
const removals: Operations = {
  retention: [
    0,
    async ({ appChat }) => {
      const oldest = async () =>
        (await appChat.history({ oldestFirst: true, limit: 1 })).messages[0]
          ?.seq;
      const before = await oldest();
      if (before === undefined) return;
      await appChat.call("setPolicy", { policy: { retentionSeconds: 1 } });
      await until(async () => (await oldest()) !== before);
      await appChat.call("setPolicy", { policy: { retentionSeconds: 0 } });
    },
  ],
  erase: [
    0,
    async ({ run, user }) => {
      await run.erase(user);
      const next = run.addUser(user.screen !== undefined);
      for (const talk of run.talks.slice(0, 3)) {
        talk.users.push(next);
        next.screen?.openTimeline(talk.id);
        await run.app.conversation(talk.id).add([next.id]);
      }
    },
  ],
};

const operations = {
  ...messages,
  ...conversations,
  ...people,
  ...screens,
  ...removals,
};

/** The name of each operation, as often as its weight says. */
export const weighted = Object.entries(operations).flatMap(([name, [weight]]) =>
  Array<string>(weight).fill(name),
);

/** Draws the arguments of an operation, and returns a description and what performs it. */
export async function draw(run: Run, name: string, step: number) {
  const { random } = run;
  // The first groups get most operations, so that they grow longer than a page.
  const talk = random.pick(
    name in removals || random.oneIn(2) ? run.talks.slice(0, 3) : run.talks,
  );
  const involved = talk.users.filter((one) => run.users.includes(one));
  const user = random.pick(involved.length > 0 ? involved : run.users);
  const other = random.pick(run.users.filter((one) => one !== user));
  const message = talk.messages.at(
    -1 - random.below(Math.min(talk.messages.length, 6) || 1),
  );
  const screen = random.pick(run.screens);
  const client = await run.as(user);
  const drawn: Draw = {
    run,
    random,
    user,
    other,
    talk,
    message,
    client,
    screen,
    chat: client.conversation(talk.id),
    appChat: run.app.conversation(talk.id),
    word: `word ${step}`,
  };
  const subject =
    name in screens ? run.users.find((one) => one.screen === screen) : user;
  return {
    description: `${step} ${name} user=${subject?.id} other=${other.id} ${talk.id} seq=${message?.seq}`,
    perform: async () => void (await operations[name]![1](drawn)),
  };
}
