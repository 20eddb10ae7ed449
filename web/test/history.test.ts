// Clients talk while each node is killed in turn, and the simulator's checkers judge what they saw.
import {
  connect,
  signToken,
  type Client,
  type Conversation,
  type LogEntry,
  type Subscription,
} from "@quorate/client";
import { spawnSync } from "node:child_process";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { Cluster } from "./lib/cluster.js";
import { program } from "./lib/paths.js";
import {
  Recorder,
  entryOf,
  messageOf,
  written,
  type Event,
} from "./lib/recorder.js";
import { until } from "./lib/until.js";

const cluster = Cluster.forTests();
const recorder = new Recorder();
const users = ["ann", "bob", "eve"];
const conversations = ["tea", "cake", "jam"];
let texts = 0;

/** One user in one conversation. */
class Talker {
  rounds = 0;
  subscription?: Subscription;

  constructor(readonly talk: Conversation) {}

  async follow(): Promise<void> {
    const { client, id: conversation } = this.talk;
    this.subscription = await recorder.call(
      client,
      { op: "follow", conversation, page: { after: 0 } },
      () => this.talk.subscribe(0n),
    );
    for await (const entry of this.subscription) {
      recorder.note(client, {
        op: "push",
        conversation,
        page: { entries: [entryOf(entry)] },
      });
    }
  }

  /** Sends some messages without waiting in between, changes one, and reads. */
  async round(): Promise<void> {
    const { client, id: conversation } = this.talk;
    const [{ id, seq }] = await Promise.all([
      this.send(),
      this.send(),
      this.send(),
    ]);
    const body = `edit-${++texts}`;
    if (this.rounds % 3 === 0) {
      await recorder.call(
        client,
        { op: "recall", conversation, message: { id, seq } },
        () => this.talk.recall(id),
      );
    } else {
      await recorder.call(
        client,
        { op: "edit", conversation, message: { id, seq, body } },
        () => this.talk.call("editMessage", { id, body: Buffer.from(body) }),
      );
    }
    const strong = this.rounds % 2 === 0;
    await recorder.call(
      client,
      { op: "history", conversation, strong },
      () =>
        this.talk.history({
          limit: 10,
          atLeastOffset: strong ? 0n : undefined,
        }),
      (page) => ({
        page: {
          limit: 10,
          more: page.more,
          last: page.lastOffset,
          last_seq: page.lastSeq,
          messages: page.messages.map(messageOf),
        },
      }),
    );
    this.rounds++;
  }

  send() {
    const { client, id: conversation } = this.talk;
    const body = `text-${++texts}`;
    return recorder.call(
      client,
      { op: "send", conversation, message: { body } },
      () => this.talk.send(body),
      ({ id, seq, offset, timestampMillis }) => ({
        message: {
          id,
          seq,
          offset,
          body,
          from: client.user,
          time: timestampMillis,
        },
      }),
    );
  }
}

async function signIn(user: string, i: number): Promise<Client> {
  const { id: app, key } = cluster.app;
  // Each knows one node, and must learn the others.
  const client = await connect({
    servers: [cluster.servers[i]!],
    app,
    token: () => signToken({ app, user, key }),
    WebSocket,
  });
  onTestFinished(() => client.close());
  return client;
}

/** Reads a conversation as it is at the end, strongly. It stands in the history where the simulator has a replica. */
async function finalLog(client: Client, conversation: string) {
  const entries: LogEntry[] = [];
  for (let after = 0n, last = 1n; after < last;) {
    const page = await client.call("readLog", {
      log: { conversation },
      after,
      limit: 1000,
      atLeastOffset: 0n,
    });
    entries.push(...page.entries);
    ({ upto: after, last } = page);
  }
  const { lastSeq, lastOffset } = await client.call("getConversation", {
    conversation,
  });
  const { members } = await client.call("listMembers", { conversation });
  return {
    conversation,
    last_seq: lastSeq,
    last_offset: lastOffset,
    entries: entries.map(entryOf),
    messages: entries.flatMap(({ what }) =>
      what.case === "message" ? [messageOf(what.value)] : [],
    ),
    members: members.map(({ user, joinedOffset }) => ({
      user,
      joined_at: joinedOffset,
    })),
  };
}

function judge(events: Event[], replica: object): string {
  const { stdout, stderr, error } = spawnSync(program("judge"), {
    input: written(events, replica),
    encoding: "utf8",
  });
  if (error) throw error;
  return stdout + stderr;
}

test("what clients see while nodes are killed keeps the promises", async () => {
  const clients = await Promise.all(users.map(signIn));
  const ann = clients[0]!;
  for (const id of conversations) {
    await recorder.call(
      ann,
      { op: "create", conversation: id, users, text: "basic" },
      () => ann.call("createConversation", { id, members: users }),
    );
  }
  const moved = new Set<Client>();
  for (const client of clients) client.on("connected", () => moved.add(client));
  const talkers = clients.flatMap((client) =>
    conversations.map((id) => new Talker(client.conversation(id))),
  );
  const following = Promise.all(talkers.map((talker) => talker.follow()));

  let talking = true;
  const talk = Promise.all(
    talkers.map(async (talker) => {
      while (talking) await talker.round();
    }),
  );
  // The faults go by what the clients have done, not by the clock.
  const progress = () => {
    const before = talkers.map((talker) => talker.rounds);
    return Promise.race([
      talk,
      following,
      until(() =>
        talkers.every((talker, i) => talker.rounds >= before[i]! + 3),
      ),
    ]);
  };
  for (const [name, signal] of [
    ["n1", "SIGKILL"],
    ["n2", "SIGKILL"],
    ["n3", "SIGKILL"],
    ["n1", "SIGTERM"],
  ] as const) {
    await progress();
    recorder.note(undefined, { op: "note", node: name, text: signal });
    await cluster.kill(name, signal);
    await progress();
    await cluster.restart(name);
  }
  talking = false;
  await talk;

  const logs = await Promise.all(conversations.map((id) => finalLog(ann, id)));
  for (const { talk, subscription } of talkers) {
    const upto = logs.find((log) => log.conversation === talk.id)!.last_offset;
    await until(() => subscription!.position >= upto);
    recorder.note(talk.client, {
      op: "open",
      conversation: talk.id,
      page: { upto },
    });
    subscription!.close();
  }
  await following;
  expect(moved.size).toBe(clients.length);
  const { events } = recorder;
  const replica = { node: "leader", conversations: logs };
  expect(judge(events, replica)).toMatch(/^\d+ events, no violation/);

  // The checkers do look at this history: they find a hole, a double, and a lost message.
  const push = events.findLastIndex((event) => event.op === "push");
  expect(judge(events.toSpliced(push, 1), replica)).toMatch(/^A9/m);
  expect(judge(events.toSpliced(push, 0, events[push]!), replica)).toMatch(
    /^A9/m,
  );
  logs[0]!.messages.pop();
  expect(judge(events, replica)).toMatch(/^A1:/m);
});
