import { Quorate } from "@quorate/server";

const names = { ann: "Ann", bob: "Bob" };
let seeded;

/** Creates the sample chats, in which Ann buys from Bob. The idempotency keys let it run again. */
async function seed(quorate) {
  const chat = (id, name, members) =>
    quorate
      .createConversation({ id, name, members, preset: "PRESET_MANAGED" })
      .catch((error) => {
        if (error.code !== "exists") throw error;
      });
  let count = 0;
  const say = (user, conversation, content) =>
    quorate
      .asUser(user)
      .sendMessage(
        { conversation, ...content },
        { idempotencyKey: `sample-${count++}` },
      );

  for (const [user, name] of Object.entries(names)) {
    await quorate.setProfile({ user, name });
    await chat(`help-${user}`, "Support", [user]);
  }
  await chat("listing-lamp", "Brass desk lamp", ["ann", "bob"]);
  await say("bob", "listing-lamp", { text: "The lamp is still available." });
  await chat("listing-teapot", "Cast iron teapot", ["ann", "bob"]);
  await say("ann", "listing-teapot", {
    text: "Does it work on an induction hob?",
  });
  await say("bob", "listing-teapot", { text: "It does. I can send it today." });
  const data = { id: 4711, item: "Teapot", cents: 4200 };
  await say("bob", "listing-teapot", {
    elements: [
      { custom: { type: "order", data } },
      { text: "Order 4711: Teapot" },
    ],
  });
}

/** Returns what a user's page connects with. Here the URL names the user. Take them from your own login instead. */
export async function sessionOf(url) {
  const user = url.searchParams.get("user");
  if (!Object.hasOwn(names, user)) return undefined;
  const quorate = new Quorate(); // reads QUORATE_URL, QUORATE_APP and QUORATE_MASTER_KEY
  await (seeded ??= seed(quorate));
  return {
    servers: process.env.QUORATE_URL.split(","),
    app: quorate.app,
    user,
    token: await quorate.token(user),
    conversation: `help-${user}`,
  };
}
