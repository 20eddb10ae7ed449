// Makes a node send each webhook of the OpenAPI document, and checks the requests against it.
import { once } from "node:events";
import http from "node:http";
import type { AddressInfo } from "node:net";
import { json } from "node:stream/consumers";
import { connect, signToken } from "@quorate/client";
import { expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { Cluster } from "./lib/cluster.js";
import { schemaCheck } from "./lib/openapi.js";
import { post, type Fields } from "./lib/server-api.js";
import { until } from "./lib/until.js";

interface Ref {
  $ref: string;
}
interface Body {
  content: { "application/json": { schema: Ref } };
}
interface Document {
  webhooks: Record<string, { post: { parameters: Ref[]; requestBody: Body } }>;
  components: {
    schemas: Record<string, object>;
    parameters: Record<string, { name: string }>;
  };
}
interface Delivery {
  headers: http.IncomingHttpHeaders;
  body: { type: string; data: { report?: { id: string }; message?: Fields } };
}

const cluster = Cluster.forTests({ args: ["--nodes=1"] });

async function call(
  user: string | undefined,
  operation: string,
  request: Fields,
): Promise<unknown> {
  const { status, body } = await post(cluster, operation, request, user);
  expect(status, `${operation}: ${JSON.stringify(body)}`).toBe(200);
  return body.id;
}

/** Starts the app's server, and returns the requests that it gets. */
async function receive(): Promise<Delivery[]> {
  const deliveries: Delivery[] = [];
  const server = http.createServer((request, response) => {
    void json(request).then((body) => {
      deliveries.push({
        headers: request.headers,
        body: body as Delivery["body"],
      });
      response.end();
    });
  });
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => {
    server.close();
    server.closeAllConnections();
  });
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
  const secret = `whsec_${"A".repeat(32)}`;
  await cluster.admin("PUT", "app/push/webhook", { url, secret });
  await cluster.admin("PATCH", "app", {
    settings: {
      "events.webhook": url,
      "events.types": "all people bans invites",
      "events.before": url,
      "events.before.texts": "all",
      // The maximum, because a late answer from this process refuses the request.
      "events.before.timeout": "8s",
      "events.secret": secret,
      "push.withdraw": "on",
      "push.notice":
        '{"alert":"New","title":"Tea","sound":"bell","badge":"Unread","cups":2}',
    },
  });
  return deliveries;
}

/** Causes each event about people. Their delivery has had time to start. */
async function causePeopleEvents(deliveries: Delivery[]): Promise<void> {
  await call("ann", "set_profile", { name: "Ann", set: { cups: 2 } });
  const client = await connect({
    servers: cluster.servers,
    app: cluster.app.id,
    token: await signToken({
      app: cluster.app.id,
      key: cluster.app.key,
      user: "kim",
      device: "phone",
    }),
    WebSocket,
  });
  await client.call("setStatus", { status: "Brewing" });
  await client.signOut();
  await client.close();

  await call("joe", "add_friend", { user: "ann", text: "Hello" });
  await call("ann", "decide_friend", { user: "joe" });
  await call("ann", "add_friend", { user: "joe" });
  await call("ann", "remove_friends", { users: ["joe"] });
  await call("ann", "add_friend", { user: "joe" });
  await call("joe", "decide_friend", { user: "ann", accept: true });
  await call("joe", "block_users", { users: ["ann"] });
  await call("joe", "block_users", { users: ["ann"], unblock: true });

  const conversation = "tea";
  await call("tom", "decide_join", { conversation, user: "max", reason: "No" });
  await call("joe", "request_join", { conversation, text: "Please" });
  await call("tom", "decide_join", { conversation, user: "joe", accept: true });
  const users = ["lee", "liz", "lou"];
  await call("tom", "invite_users", { conversation, users, text: "Come" });
  await call("lee", "answer_invitation", { conversation, accept: true });
  await call("liz", "answer_invitation", { conversation });
  await call("tom", "revoke_invitations", { conversation, users: ["lou"] });
  const link = await post(cluster, "create_invite_link", { conversation });
  await call("lou", "join_by_link", { invite_code: link.body.invite_code });
  await cluster.admin("PUT", "users/zed/ban", { reason: "Spam", seconds: 1 });
  const id = await call("tom", "send_message", { conversation, text: "Hi" });
  await call("joe", "move_cursor", { conversation, read_seq: 1000 });
  await call("joe", "react", { conversation, id, emoji: "👍" });
  await call("joe", "react", { conversation, id, emoji: "👍", remove: true });
  await call("joe", "report", { conversation, id });
  const report = await until(
    () => deliveries.find(({ body }) => body.data.report)?.body.data.report,
  );
  await cluster.admin("POST", `app/reports/${report.id}`, {
    verdict: "keep",
    by: "Spike",
  });
}

test("the document describes each event, hook and push as it is delivered", async () => {
  const document = (await (
    await fetch(`${cluster.servers[0]}/v1/openapi.json`)
  ).json()) as Document;
  const deliveries = await receive();
  const missing = (...types: string[]) =>
    types.filter((type) => !deliveries.some(({ body }) => body.type === type));
  const inTea = (
    user: string | undefined,
    operation: string,
    request: Fields,
  ) => call(user, operation, { conversation: "tea", ...request });

  await call("tom", "create_conversation", {
    id: "tea",
    preset: "PRESET_PUBLIC",
    members: ["ann", "bob", "cal"],
  });
  await call("ann", "set_device", {
    id: "phone",
    service: "fcm",
    token: "of-ann",
  });
  // Delivery starts a moment after it is set up.
  await expect
    .poll(
      async () => {
        await inTea("tom", "send_message", { text: "Tea?" });
        return missing("message.sent", "push");
      },
      { interval: 300 },
    )
    .toEqual([]);
  await inTea("ann", "move_cursor", {
    read_seq: (await post(cluster, "get_conversation", { conversation: "tea" }))
      .body.last_seq,
  });

  let id = await inTea("tom", "send_message", {
    text: "Tea!",
    mentions: ["ann"],
    mention_all: true,
  });
  const answer = await inTea("bob", "send_message", {
    text: "Five",
    custom: "MQ==",
    client_id: "mine",
    reply_to: id,
    quote: "Tea",
  });
  const sent = await until(
    () =>
      deliveries.find(({ body }) => body.data.message?.id === answer)?.body.data
        .message,
  );
  const { messages } = (
    await post(cluster, "history", { conversation: "tea", limit: 1 })
  ).body as { messages: [Fields] };
  expect(messages[0]).toHaveProperty("reply.quote", "Tea");
  expect(sent).toMatchObject({ ...messages[0], seq: Number(messages[0].seq) });
  await inTea("bob", "send_message", {
    elements: [{ location: { latitude: 1 } }],
    thread: id,
  });
  await inTea("bob", "send_message", {
    body: "/w==",
    content_type: "a/b",
    targets: ["tom"],
  });
  await inTea("tom", "edit_message", { id, text: "Coffee!" });
  await inTea("tom", "recall_message", { id });
  id = await inTea("tom", "send_message", { streaming: true });
  await inTea("tom", "append_message", { id, text: "Green", end: true });
  await inTea("tom", "send_message", {
    text: "Gone soon",
    disappear_seconds: 1,
  });
  id = await inTea("tom", "send_message", {
    poll: { question: "Which?", options: ["Green", "Black"] },
  });
  await inTea("bob", "vote", { id, options: [1] });
  await inTea("tom", "close_poll", { id });
  // The recall withholds those of the poll's events that have not been delivered.
  await expect.poll(() => missing("poll.voted", "poll.closed")).toEqual([]);
  await inTea("tom", "recall_message", { id });

  id = await inTea("tom", "start_call", { users: ["ann", "bob", "cal"] });
  await inTea("ann", "accept_call", { call_id: id });
  await inTea("bob", "reject_call", { call_id: id });
  await inTea("tom", "cancel_call", { call_id: id });
  await inTea("tom", "start_call", { users: ["bob"], timeout_seconds: 1 });

  await inTea("tom", "update_conversation", { name: "Tea", set: { cups: 2 } });
  await inTea("tom", "set_disappearing", { seconds: 3600 });
  await inTea("tom", "set_role", { user: "ann", role: "ROLE_MANAGER" });
  await inTea("tom", "mute", { users: ["bob"], seconds: 60 });
  await inTea("tom", "mute", { users: ["bob"], unmute: true });
  await inTea(undefined, "add_members", { users: ["eve"] });
  await inTea("max", "request_join", {});
  await inTea("tom", "ban", { users: ["eve"], seconds: 60, reason: "Spam" });
  await inTea("tom", "ban", { users: ["eve"], lift: true });
  // A scheduled message fails if its sender has left. On a slow machine it may be sent before that.
  await expect
    .poll(
      async () => {
        await inTea(undefined, "add_members", { users: ["cal"] });
        await inTea("cal", "schedule_message", {
          send_millis: Date.now() + 500,
          message: { text: "Later" },
        });
        await inTea("tom", "remove_members", {
          users: ["cal"],
          reason: "Bedtime",
        });
        return missing("message.schedule_failed");
      },
      { interval: 2000 },
    )
    .toEqual([]);

  await call("tom", "create_conversation", {
    id: "show",
    preset: "PRESET_LIVE",
  });
  await call(undefined, "set_attributes", {
    conversation: "show",
    changes: [{ key: "dish", value: "Scones" }],
  });
  await call(undefined, "change_counters", {
    conversation: "show",
    add: { likes: 5 },
  });

  await causePeopleEvents(deliveries);

  const types = Object.keys(document.webhooks);
  await expect
    .poll(() => missing(...types))
    .toEqual(["conversation.destroyed"]);
  await inTea("tom", "destroy_conversation", {});
  await expect.poll(() => missing(...types)).toEqual([]);

  const expectValid = schemaCheck(document);
  for (const { headers, body } of deliveries) {
    expect(types).toContain(body.type);
    const { parameters, requestBody } = document.webhooks[body.type]!.post;
    expectValid(requestBody.content["application/json"].schema, body);
    for (const { $ref } of parameters)
      expect(headers).toHaveProperty(
        document.components.parameters[
          $ref.split("/").at(-1)!
        ]!.name.toLowerCase(),
      );
  }
});
