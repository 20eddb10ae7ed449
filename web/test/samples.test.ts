import { expect, test } from "vitest";
import { Cluster } from "./lib/cluster.js";
import { post } from "./lib/server-api.js";

const plain = { args: ["--nodes=1"] };
const withSamples = { args: ["--nodes=1", "--samples"] };
const cluster = Cluster.forTests(plain);
const conversation = "sample-tea-party";
const user = "小明 & co";

async function signIn(user: string, locale?: string): Promise<void> {
  const response = await fetch(`${cluster.chat}token`, {
    method: "POST",
    body: JSON.stringify({ user, locale }),
  });
  expect(await response.json()).toHaveProperty("token");
}

/** Returns the title and the number of messages of each of the user's chats. */
async function chats(of = user): Promise<string[]> {
  const { body } = await post<{
    chats?: { title: string; last?: { seq: string } }[];
  }>(cluster, "list_chats", {}, of);
  return (body.chats ?? [])
    .map((chat) => `${chat.title} ${chat.last?.seq}`)
    .sort();
}

const history = async (as?: string) =>
  JSON.stringify((await post(cluster, "history", { conversation }, as)).body);

test("without the flag there are no samples", async () => {
  await signIn(user);
  expect(await history()).toContain("not_found");
  expect(await chats()).toEqual([]);
});

test("any user gets the samples, also from two tabs at once", async () => {
  await cluster.startAgain(withSamples);
  await Promise.all([signIn(user), signIn(user)]);
  await expect
    .poll(() => chats())
    .toEqual([
      "Alice 2",
      "Sample Assistant 1",
      "Tea party 13",
      "Wonderland 4",
      "Wonderland Post 2",
      "孙悟空 2",
    ]);
  const messages = await history(user);
  for (const part of [
    '"replies":"3"',
    '"count":2,"emoji":"❤️"',
    '"quote":"我六点准时到"',
    "STREAM_END_FINISHED",
    "| Oolong |",
    '"width":420',
  ])
    expect(messages).toContain(part);
});

test("a Chinese page gets Chinese samples", async () => {
  await signIn("li", "zh-CN");
  await expect
    .poll(() => chats("li"))
    .toEqual([
      "Alice 2",
      "Sample Assistant 1",
      "仙境 4",
      "仙境邮报 2",
      "孙悟空 2",
      "茶会 13",
    ]);
  const { body } = await post(
    cluster,
    "history",
    { conversation: `${conversation}-zh` },
    "li",
  );
  expect(JSON.stringify(body)).toMatch(/乌龙茶 \|.*伯爵茶|伯爵茶.*乌龙茶 \|/s);
});

test("a user who has left the group stays out", async () => {
  await post(cluster, "remove_members", { conversation, users: [user] }, user);
  await signIn(user);
  expect(await history(user)).toContain("not_member");
});

test("an interrupted run is completed without duplicates", async () => {
  const before = await history();
  await cluster.admin("POST", "set_profile", {
    user: "sample-hatter",
    unset: ["has_samples"],
  });
  await cluster.startAgain(withSamples);
  expect(await history()).toBe(before);
  expect(
    (await post(cluster, "get_people", { users: ["sample-hatter"] })).body,
  ).toHaveProperty("people.0.profile.properties.has_samples");
});

test("users sign in after the group was destroyed", async () => {
  await cluster.admin("POST", "destroy_conversation", { conversation });
  await signIn("latecomer");
});
