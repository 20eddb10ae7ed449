// What the kit offers must be what a cluster allows.
import {
  Befriend,
  ChatList,
  Join,
  MemoryStore,
  QuorateError,
  Role,
  Who,
  codeOf,
  connect,
  errorOf,
  signToken,
  text,
  type Client,
} from "@quorate/client";
import { beforeAll, expect, test, vi } from "vitest";
import { WebSocket } from "ws";
import { denialText, errorText } from "../../react/src/error-text.js";
import { LocalRecords } from "../../react/src/hooks/local-records.js";
import { requireAll } from "../../react/src/hooks/people/action.js";
import { RightsCache } from "../../react/src/hooks/people/rights-watch.js";
import type { Action, Rights } from "../../react/src/hooks/people/rules.js";
import { UserLog } from "../../react/src/hooks/people/user-log.js";
import { en } from "../../react/src/locales/en.js";
import { zh as chinese } from "../../react/src/locales/zh.js";
import { Cluster } from "../lib/cluster.js";

const zh = { ...en, ...chinese };
const cluster = Cluster.forTests({ args: ["--nodes=1"] });
const api = (route: string, body: unknown) =>
  cluster.admin("POST", route, body);
let ann: Client;
let bob: Client;
let cache: RightsCache;

beforeAll(async () => {
  const { id: app, key } = cluster.app;
  const { servers } = cluster;
  const signIn = async (user: string) =>
    connect({
      servers,
      app,
      token: await signToken({ app, key, user }),
      WebSocket,
    });
  [ann, bob] = await Promise.all([signIn("ann"), signIn("bob")]);
  const errors: unknown[] = [];
  const report = (error: unknown) => void errors.push(error);
  const userLog = new UserLog(ann, report);
  const records = new LocalRecords(ann, new MemoryStore(), () => false);
  const chats = new ChatList(ann);
  cache = new RightsCache({
    client: ann,
    user: "ann",
    chats,
    userLog,
    records,
    report,
  });
  return async () => {
    cache.close();
    chats.close();
    userLog.close();
    await Promise.all([ann.close(), bob.close()]);
    expect(errors).toEqual([]);
  };
});

/** Follows Ann's rights, as `useRights` does. */
async function follow(conversation: string): Promise<() => Rights> {
  cache.subscribe(conversation, () => {});
  await expect.poll(() => cache.get(conversation).loaded).toBe(true);
  return () => cache.get(conversation);
}

const kinds = [
  "basic",
  "work",
  "public",
  "meeting",
  "community",
  "topic",
  "live",
];
const standings = [
  "owner",
  "manager",
  "muted manager",
  "member",
  "role",
  "muted",
  "all muted",
  "read-only",
  "stranger",
  "banned",
];
const targets = ["removed", "muted", "banned", "appointed"];

/** Creates a conversation in which Ann has a standing, with one message of Bob's. */
async function arrange(kind: string, standing: string) {
  const group = `${kind} ${standing}`;
  const preset = kind === "topic" ? "community" : kind;
  const manager = standing.endsWith("manager");
  await api("create_conversation", {
    id: group,
    preset: kind === "basic" ? undefined : `PRESET_${preset.toUpperCase()}`,
    owner: standing === "owner" ? "ann" : "boss",
    members:
      kind === "live"
        ? []
        : ["bob", ...targets, ...(standing === "stranger" ? [] : ["ann"])],
    managers: manager ? ["ann"] : [],
    policy: manager ? { managers: true } : {},
  });
  let id = group;
  if (kind === "topic") {
    await api("create_topic", { conversation: group });
    id = (await bob.call("listTopics", { conversation: group })).topics[0]!
      .conversation!.id;
  }
  const message = await bob.conversation(id).send("hello");
  const [conversation, users] = [group, ["ann"]];
  if (standing === "role") {
    const permissions = [
      "REMOVE",
      "MUTE",
      "RECALL",
      "EDIT",
      "PIN",
      "SPEAK",
    ].map((name) => `PERMISSION_${name}`);
    await api("set_policy", {
      conversation,
      policy: { speak: "WHO_OWNER", roles: { helper: { permissions } } },
    });
    await api("set_member", { conversation, user: "ann", title: "helper" });
  }
  if (standing.startsWith("muted")) await api("mute", { conversation, users });
  if (standing === "all muted")
    await api("update_conversation", { conversation: id, muted: true });
  if (standing === "read-only")
    await api("set_policy", { conversation, policy: { speak: "WHO_MANAGER" } });
  if (standing === "banned") await api("ban", { conversation, users });
  return { id, message: message.id };
}

/** Tries everything as Ann, and returns where the rights have promised something else. */
async function compare(
  conversation: string,
  id: string,
  skip: string[] = [],
): Promise<string[]> {
  const rights = (await follow(conversation))();
  const talk = ann.conversation(conversation);
  const may = (action: Action) => rights.may(action);
  const [theirs] = (await bob.call("getMessages", { conversation, ids: [id] }))
    .messages;
  const [target] = (
    await bob.call("getMembers", { conversation, users: ["muted"] })
  ).members;
  const above = rights.outranks("muted", target);
  const attempts: [string, boolean, () => Promise<unknown>][] = [
    ["send", may("send"), () => talk.send("hi")],
    [
      "mentionAll",
      may("mentionAll") && may("speak"),
      () => talk.send({ ...text("all"), mentionAll: true }),
    ],
    ["react", may("react"), () => talk.call("react", { id, emoji: "👍" })],
    ["pin", may("pin"), () => talk.call("pinMessage", { id })],
    [
      "call",
      may("call"),
      () =>
        talk.call("startCall", {
          users: ["bob"],
          onlineOnly: true,
          timeoutSeconds: 1,
        }),
    ],
    [
      "disappear",
      may("disappear"),
      () => talk.call("setDisappearing", { seconds: 3600 }),
    ],
    [
      "change",
      may("change"),
      () => talk.call("updateConversation", { name: "New" }),
    ],
    [
      "nickname",
      may("nickname"),
      () => talk.call("setMember", { nickname: "Annie" }),
    ],
    ["topics", may("topics"), () => talk.call("createTopic", {})],
    [
      "invite",
      may("invite"),
      () => talk.call("addMembers", { users: ["new"] }),
    ],
    ["approve", may("approve"), () => talk.call("listJoinRequests", {})],
    [
      "remove",
      may("remove") && above,
      () => talk.call("removeMembers", { users: ["removed"] }),
    ],
    [
      "mute",
      may("mute") && above,
      () => talk.call("mute", { users: ["muted"] }).then(requireAll),
    ],
    ["ban", may("ban") && above, () => talk.call("ban", { users: ["banned"] })],
    [
      "appoint",
      may("appoint") && above,
      () => talk.call("setRole", { user: "appointed", role: Role.MEMBER }),
    ],
    [
      "configure",
      may("configure"),
      () => talk.call("setPolicy", { policy: { recallSeconds: 60 } }),
    ],
    ["edit", rights.mayEdit(theirs!), () => talk.edit(theirs!, "changed")],
    ["recall", rights.mayRecall(theirs!), () => talk.recall(id)],
  ];
  const leave = () =>
    talk.call("removeMembers", { users: ["ann"] }).then(requireAll);
  const destroy = () => talk.call("destroyConversation", {});
  // After either of these, nothing else can be tried.
  if (!may("leave")) attempts.push(["leave", false, leave]);
  attempts.push(["destroy", may("destroy"), destroy]);
  if (may("leave") && !may("destroy")) attempts.push(["leave", true, leave]);
  const differences: string[] = [];
  for (const [name, promised, attempt] of attempts) {
    if (skip.includes(name)) continue;
    const outcome = await attempt().then(
      () => "allowed",
      (error: Error) => `refused: ${error.message}`,
    );
    if (promised !== (outcome === "allowed"))
      differences.push(`${name} is ${outcome}`);
  }
  return differences;
}

test.for(kinds)(
  "fault 12: in a %s conversation, each rank is offered exactly what the cluster allows",
  async (kind) => {
    const differences = await Promise.all(
      standings
        .filter(
          (standing) =>
            kind !== "live" || !/manager|role|stranger/.test(standing),
        )
        .map(async (standing) => {
          const { id, message } = await arrange(kind, standing);
          // Rooms and topics get no requests to join, though their empty list can be read.
          const found = await compare(
            id,
            message,
            /live|topic/.test(kind) ? ["approve"] : [],
          );
          return found.map((difference) => `${standing}: ${difference}`);
        }),
    );
    expect(differences.flat()).toEqual([]);
  },
);

test("fault 12: a direct chat, before and after a block", async () => {
  const { id } = await bob.call("openPair", { user: "ann" });
  const hello = async () => (await bob.conversation(id).send("hello")).id;
  const [first, second] = [await hello(), await hello()];
  expect(await compare(id, first, ["nickname"])).toEqual([]); // the kit has remarks instead
  const rights = await follow(id);
  await ann.call("blockUsers", { users: ["bob"] });
  await expect
    .poll(() => rights().denial("send"))
    .toEqual({ reason: "blocked" });
  expect(await compare(id, second)).toEqual([]);
  await ann.call("blockUsers", { users: ["bob"], unblock: true });
  await expect.poll(() => rights().may("send")).toBe(true);
});

test("fault 12: rights follow mutes, slow mode, removal and the time to recall", async () => {
  const { id: conversation } = await bob.call("createConversation", {
    members: ["ann"],
    policy: { recallSeconds: 1 },
  });
  const topic = (await bob.call("createTopic", { conversation })).id;
  const talk = ann.conversation(conversation);
  const [rights, inTopic] = [await follow(conversation), await follow(topic)];
  const reasons = () =>
    expect.poll(() =>
      [rights, inTopic].map((one) => one().denial("send")?.reason),
    );
  const users = ["ann"];

  await talk.send("oops");
  const [own] = (await talk.history()).messages;
  // A welcome that is read late makes the client's idea of the cluster's clock lag.
  vi.useFakeTimers({ toFake: ["Date", "performance"] });
  const until = rights().recallUntil(own!) - Date.now() + ann.serverMillis;
  vi.useRealTimers();
  expect(until).toBe(Number(own!.timestampMillis) + 1000);

  const before = rights();
  await api("mute", { conversation, users, seconds: 3600 });
  await reasons().toEqual(["muted", "muted"]);
  const muted = rights();
  expect(muted).not.toBe(before);
  expect(denialText(muted.denial("send")!, zh)).toMatch(/^你已被禁言至 \d/);
  // Components render again when the mute runs out, which takes a new object.
  let rendered = { rights: muted, maySend: false };
  cache.subscribe(conversation, () => {
    if (rights() !== rendered.rights)
      rendered = { rights: rights(), maySend: rights().may("send") };
  });
  await api("mute", { conversation, users, seconds: 2 });
  await expect.poll(() => rendered.maySend).toBe(true);
  await reasons().toEqual([undefined, undefined]);

  await expect.poll(() => rights().mayRecall(own!)).toBe(false);
  await expect(
    talk.recall(own!.id).catch((error) => errorText(error, zh)),
  ).resolves.toBe("已超过可撤回的时间。");

  await api("set_policy", { conversation, policy: { slow_seconds: 3600 } });
  await expect.poll(() => rights().info?.policy?.slowSeconds).toBe(3600);
  expect(rights().may("send")).toBe(true);
  await talk.send("one");
  await reasons().toEqual(["slowMode", undefined]);
  expect(rights().may("speak")).toBe(true);

  await api("remove_members", { conversation, users });
  await reasons().toEqual(["notMember", "notMember"]);
  await api("add_members", { conversation, users });
  await reasons().toEqual(["slowMode", undefined]);
  await api("set_role", { conversation, user: "ann", role: "ROLE_MANAGER" });
  await reasons().toEqual([undefined, undefined]);
  await api("destroy_conversation", { conversation });
  await reasons().toEqual(["gone", "gone"]);
});

test("slow mode is known after a reload, and nothing is locked before the load", async () => {
  const { id } = await bob.call("createConversation", {
    members: ["ann"],
    policy: { slowSeconds: 3600 },
  });
  await ann.conversation(id).send("one");
  expect([cache.get(id).may("send"), cache.get(id).may("pin")]).toEqual([
    true,
    false,
  ]);
  const denial = (await follow(id))().denial("send");
  expect(denial?.reason).toBe("slowMode");
  expect(denial!.until! - Date.now()).toBeGreaterThan(3_500_000);
});

test("slow mode is known after a change of the policy and a reload", async () => {
  const { id: conversation } = await bob.call("createConversation", {
    members: ["ann"],
    policy: { slowSeconds: 3600 },
  });
  const reason = async () =>
    (await follow(conversation))().denial("send")?.reason;
  expect(await reason()).toBeUndefined();
  await ann.conversation(conversation).send("one");
  await expect.poll(reason).toBe("slowMode");
  await api("set_policy", { conversation, policy: { slow_seconds: 600 } });
  cache.close();
  expect(await reason()).toBe("slowMode");
});

test("fault 12: the cluster's refusals are told apart, and every code has a Chinese text", async () => {
  const { id } = await bob.call("createConversation", {
    members: ["ann"],
    policy: { speak: Who.OWNER, ownerLeaves: false },
  });
  await bob.call("setProfile", { befriend: Befriend.NOBODY });
  await bob.call("ban", { conversation: id, users: ["eve"] });
  const closed = (await bob.call("createConversation", { join: Join.INVITED }))
    .id;
  const refusals = await Promise.all(
    [
      ann.conversation(id).send("hi"),
      bob.conversation(id).remove(["bob"]),
      bob.conversation(id).add(["eve"]),
      bob
        .call("addMembers", { conversation: id, users: ["eve", "ann", "cat"] })
        .then(requireAll),
      ann.call("addFriend", { user: "bob" }),
      ann.call("requestJoin", { conversation: closed }),
    ].map((request) => request.catch((error) => errorText(error, en))),
  );
  expect(refusals).toEqual([
    en.deniedReadOnly,
    en.deniedOwnerStays,
    en.errorBanned,
    `eve: ${en.errorBanned}`,
    en.errorNoRequests,
    en.errorInvitationOnly,
  ]);
  for (let code = 0; code <= 18; code++) {
    const error = errorOf({ code, text: "refused by the app: " } as never);
    expect(errorText(error, zh), codeOf(error)).toMatch(/^[^a-z]{4,}$/i);
  }
  const own = new QuorateError(
    "refused",
    "refused by the app with code 7: 请勿刷屏",
  );
  expect(errorText(own, zh)).toBe("应用拒绝了此操作。 请勿刷屏");
});
