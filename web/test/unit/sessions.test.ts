import { Client } from "@quorate/client";
import { expect, test, vi } from "vitest";
import { codes, fakeClient, outcome, pass, signedIn } from "../lib/fake.js";

const closing = (code: number) =>
  ({ case: "closing", value: { code } }) as const;

test("the callback is asked for a token at first, and when the session's is refused", async () => {
  let asked = 0;
  const { client, node, dialled } = await signedIn({
    token: () => `token ${++asked}`,
  });
  expect(node.hello?.token).toBe("token 1");
  await node.die();
  const second = await dialled();
  expect(second.hello?.token).toBe("session");
  await second.say(closing(codes.unauthenticated));
  const third = await dialled();
  expect(third.hello?.token).toBe("token 2");
  await third.say(closing(codes.unauthenticated)); // it may be from the app's cache
  const fourth = await dialled();
  expect(fourth.hello?.token).toBe("token 3");
  await fourth.say(closing(codes.unauthenticated));
  expect(client.error).toMatchObject({ code: "unauthenticated" });
});

test("another user's token ends the client, and nothing is sent as them", async () => {
  const { client, node, tea, dialled } = await signedIn();
  const sent = outcome(tea.send("a"));
  await node.die();
  await (await dialled()).say(closing(codes.unauthenticated));
  const next = await (await dialled()).welcome(64, { user: "ann" });
  expect(await sent).toMatchObject({ code: "unauthenticated" });
  expect([client.user, await next.take()]).toEqual(["tom", []]);
});

test("an older node is left", async () => {
  const { client, dialled } = fakeClient({ servers: ["ws://a", "ws://b"] });
  const old = await (await dialled()).welcome(64, { chats: false });
  const next = await (await dialled()).welcome();
  expect([old.closed, client.node]).toEqual([true, next.url]);
});

test("a new session enters the last room only", async () => {
  const { client, node, failOver } = await signedIn();
  for (const conversation of ["a", "b"]) {
    void client.call("enterRoom", { conversation });
    await node.answer(await node.one("enterRoom"));
  }
  const next = await failOver();
  const request = await next.one("enterRoom");
  expect(request.op.value).toMatchObject({ conversation: "b" });
  await next.answer(request);
  expect(await next.take()).toEqual([]);
});

test("a text that looks like elements stays a text", async () => {
  const { node, tea } = await signedIn();
  const value = '{"_lctype":-2}';
  void tea.send(value);
  expect((await node.one("sendMessage")).op.value).toMatchObject({
    elements: [{ what: { case: "text", value } }],
  });
});

test("a callback that fails is asked again", async () => {
  const token = vi
    .fn<() => Promise<string>>()
    .mockRejectedValueOnce(new Error("offline"))
    .mockResolvedValue("late");
  const { dialled } = fakeClient({ token });
  expect((await dialled()).hello?.token).toBe("late");
});

test("a node that never answers the hello is left", async () => {
  const { client, dialled } = fakeClient({
    servers: ["ws://a", "https://b/chat"],
  });
  const first = await dialled();
  await pass(10_000);
  expect(first.closed).toBe(true);
  expect((await dialled()).url).toBe("wss://b/chat");
  expect(
    await outcome(client.ready({ signal: AbortSignal.abort() })),
  ).toMatchObject({ code: "unavailable" });
});

test("a client that came over TLS learns no plain node", async () => {
  const { failOver } = await signedIn({ servers: ["wss://front"] });
  expect((await failOver()).url).toBe("wss://front/");
});

test("a silent node is pinged, and left only if it stays silent", async () => {
  const { node, tea, dialled } = await signedIn({ silenceMillis: 2000 });
  void tea.send("a");
  await pass(1000);
  expect(node.pings).toBe(1);
  await node.say({ case: "pong", value: {} });
  await pass(2000);
  expect(node.closed).toBe(false);
  await pass(500);
  expect(node.closed).toBe(true);
  await (await (await dialled()).welcome()).one("sendMessage");
});

test("an idle client keeps the heartbeat", async () => {
  const { node } = await signedIn();
  await pass(15_000);
  expect(node.pings).toBe(1);
});

test("after a goaway the old node serves until another has taken the client", async () => {
  const { client, node, tea, dialled } = await signedIn({ tag: "phone" });
  await node.say({ case: "goaway", value: { waitMillis: 100 } });
  const next = await dialled();
  expect(next.hello?.reconnect).toBe(true);
  void tea.send("a");
  await node.one("sendMessage");
  await node.say(closing(codes.conflict)); // the client's own new session has taken the tag
  await next.welcome();
  expect((await next.one("sendMessage")).n).toBe(1n);
  expect(client.node).toBe("ws://b/");
});

test("a node list replaces that of the welcome", async () => {
  const { node, dialled } = await signedIn({ servers: ["ws://a"] });
  await node.say({
    case: "nodes",
    value: { nodes: [{ http: "http://edge" }] },
  });
  await node.die(1006);
  expect((await dialled()).url).toBe("ws://edge/");
});

test("a goaway can name a node that the client did not know", async () => {
  const { node, dialled } = await signedIn();
  await node.say({ case: "goaway", value: { to: { http: "http://edge" } } });
  expect((await dialled()).url).toBe("ws://edge/");
});

test("a client whose tag was taken ends, with all that waits", async () => {
  const { client, node, tea } = await signedIn({ tag: "phone" });
  const ended = vi.fn();
  client.on("ended", ended);
  const calls = [outcome(tea.send("a")), outcome(tea.subscribe())];
  await node.die(4009);
  expect(await Promise.all(calls)).toMatchObject([
    { code: "conflict" },
    { code: "conflict" },
  ]);
  expect(ended).toHaveBeenCalledOnce();
  expect(vi.getTimerCount()).toBe(0);
});

test("a node that sends no frames is left", async () => {
  const { node, dialled } = await signedIn();
  node.dispatchEvent(
    Object.assign(new Event("message"), {
      data: new Uint8Array([200, 1, 2]).buffer,
    }),
  );
  expect((await dialled()).url).toBe("ws://b/");
});

test("close says goodbye and leaves nothing running", async () => {
  const { client, node, tea } = await signedIn();
  const closed = client.close();
  await node.answer(await node.one("closeSession"));
  await closed;
  expect(await outcome(tea.send("a"))).toMatchObject({ code: "closed" });
  expect([node.closed, vi.getTimerCount()]).toEqual([true, 0]);
});

test("close ends a client that is still connecting", async () => {
  const { client, dialled } = fakeClient();
  const node = await dialled();
  await client.close();
  expect([node.closed, vi.getTimerCount()]).toEqual([true, 0]);
});

test.for([[[]], [["quic://a"]], [["a:7400"]]])(
  "the servers %j are refused",
  ([servers]) => {
    expect(
      () => new Client({ servers: servers!, app: "app", token: "token" }),
    ).toThrow(/server/);
  },
);
