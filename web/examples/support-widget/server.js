import { createHash, randomBytes } from "node:crypto";
import { once } from "node:events";
import { Quorate, verifyWebhook } from "@quorate/server";
import express from "express";

const quorate = new Quorate(); // reads QUORATE_URL, QUORATE_APP and QUORATE_MASTER_KEY
const cluster = {
  servers: process.env.QUORATE_URL.split(","),
  app: quorate.app,
};
const agents = { sam: "Sam", kim: "Kim" };
const webhookSecret = `whsec_${randomBytes(32).toString("base64")}`;

const app = express();
app.use(express.static("public"));
app.use("/bootstrap", express.static("node_modules/bootstrap/dist"));
app.use("/widget", express.static("node_modules/@quorate/react/dist/script"));

// The cookie is the visitor's only proof. Their id is its hash, because others see ids.
app.post("/support/session", async (request, response) => {
  const secret =
    /(?:^|; )visitor=([0-9a-f]{64})/.exec(request.headers.cookie)?.[1] ??
    randomBytes(32).toString("hex");
  const id = createHash("sha256").update(secret).digest("hex").slice(0, 32);
  const user = `visitor-${id}`;
  const conversation = `support-${id}`;
  const name = `Visitor ${id.slice(0, 4)}`;
  await quorate.setProfile({ user, name });
  await quorate
    .createConversation({
      id: conversation,
      name,
      preset: "PRESET_MANAGED",
      members: [user, ...Object.keys(agents)],
      properties: { status: "new" },
    })
    .catch((error) => {
      if (error.code !== "exists") throw error;
    });
  response.cookie("visitor", secret, {
    httpOnly: true,
    sameSite: "lax",
    secure: request.secure,
    maxAge: 365 * 86_400_000,
  });
  response.json({
    ...cluster,
    user,
    conversation,
    token: await quorate.token(user),
  });
});

// A visitor's message puts their chat into the inbox, also after it was closed.
app.post(
  "/support/events",
  express.raw({ type: "*/*" }),
  async (request, response) => {
    const { type, data } = await verifyWebhook(
      request.body,
      request.headers,
      webhookSecret,
    );
    if (type === "message.sent" && data.message.from.startsWith("visitor-"))
      await quorate.updateConversation(
        { conversation: data.conversation, set: { status: "open" } },
        { idempotencyKey: `open-${data.message.id}` },
      );
    response.end();
  },
);

// Here the URL names the agent. Check your staff's login instead.
app.use("/agents/:agent", (request, response, next) =>
  Object.hasOwn(agents, request.params.agent)
    ? next()
    : response.sendStatus(401),
);
app.post("/agents/:agent/session", async ({ params }, response) =>
  response.json({ ...cluster, token: await quorate.token(params.agent) }),
);
app.post("/agents/:agent/close/:conversation", async ({ params }, response) => {
  await quorate.updateConversation({
    conversation: params.conversation,
    set: { status: "closed" },
  });
  response.end();
});

const server = app.listen(process.env.PORT ?? 3000, "127.0.0.1");
await once(server, "listening");
const url = `http://127.0.0.1:${server.address().port}`;
await quorate.updateApp({
  settings: {
    "conversation.creators": "app",
    "profile.writers": "app",
    "chats.properties": "status",
    "events.webhook": `${url}/support/events`,
    "events.secret": webhookSecret,
  },
});
for (const [user, name] of Object.entries(agents))
  await quorate.setProfile({ user, name });
console.log(
  `The shop is at ${url}, and the inbox at ${url}/inbox.html?agent=sam`,
);
