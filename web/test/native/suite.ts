import { signToken, type Media, type Options } from "@quorate/client";
import { beforeAll, expect, onTestFinished, test } from "vitest";
import { bundle } from "../lib/bundle.js";
import type { Cluster } from "../lib/cluster.js";
import { storageOver } from "../lib/storage.js";
import { until } from "../lib/until.js";
import type * as App from "./app.js";
import { expoFetch, startApp } from "./runtime.js";

/** Declares the tests of the client and the hooks in a runtime like React Native's. The last one kills a node. */
export function reactNativeTests(cluster: Cluster): void {
  let script = "";
  beforeAll(async () => {
    // Like Metro, this runs every imported module.
    script = await bundle(`export * from "./test/native/app.ts"`, {
      format: "iife",
      globalName: "app",
      ignoreAnnotations: true,
      define: { "process.env.NODE_ENV": '"production"' },
    });
  });

  const optionsOf = (user: string): Options => ({
    servers: [`${cluster.servers[2]}/ws`],
    app: cluster.app.id,
    token: () => signToken({ app: cluster.app.id, key: cluster.app.key, user }),
  });

  function start(
    user: string,
    more?: Partial<Options>,
    disk = new Map<string, string>(),
  ) {
    const { app, logged } = startApp<typeof App>(script);
    const client = new app.Client({ ...optionsOf(user), ...more });
    onTestFinished(() => client.close());
    return {
      app,
      logged,
      client,
      disk,
      store: new app.KeyValueStore(storageOver(disk), user),
    };
  }

  test("files go through Expo's fetch, whose Blob does not work", async () => {
    let requests = 0;
    const { app, client } = start("elke", {
      fetch: (url, init) => (requests++, expoFetch(url, init)),
    });
    const { id } = await client.call("createConversation", {});
    const chat = client.conversation(id);
    const content = "0123456".repeat(160_000);
    const element = await chat.upload(app.blobOf(content), { name: "a.txt" });
    await chat.send({ elements: [element] });
    const { fileId } = element.what.value as Media;
    const parts: Uint8Array[] = [];
    await chat.downloadTo(fileId, (bytes) => parts.push(bytes));
    expect(Buffer.concat(parts).toString() === content).toBe(true);
    await expect(chat.download(fileId)).rejects.toThrow("use downloadTo");
    expect(requests).toBe(5); // two parts each way, and no retry
  });

  test("the app restarts offline with its messages, and sends a file after the next restart", async () => {
    const first = start("rita");
    const { id } = await first.client.call("createConversation", {
      name: "茶 🍵",
    });
    expect(first.logged.join()).toContain("crypto.getRandomValues");
    const tea = first.client.conversation(id);
    const timeline = new first.app.Timeline(tea, { store: first.store });
    await (await tea.stream("你好")).end(" 🍵");
    await until(
      async () =>
        (await first.store.get("timelines", id))?.messages[0]?.streamEnd,
    );

    const offline = start(
      "rita",
      { token: () => new Promise(() => {}) },
      new Map(first.disk),
    );
    const cached = new offline.app.Timeline(offline.client.conversation(id), {
      store: offline.store,
    });
    await expect
      .poll(() => cached.messages.map(offline.app.textOf))
      .toEqual(["你好 🍵"]);
    const outbox = new offline.app.Outbox(offline.client, offline.store);
    const content = "0123456789".repeat(110_000);
    void outbox.send(id, "photo", { files: [offline.app.blobOf(content)] });
    await until(() => outbox.progress(outbox.unsent[0]!.clientId)?.stored);
    const stop = offline.app.abortController();
    const waiting = offline.client.devices({ signal: stop.signal });
    stop.abort();
    await expect(waiting).rejects.toMatchObject({ name: "AbortError" });

    const online = start("rita", {}, offline.disk);
    new online.app.Outbox(online.client, online.store);
    const { elements } = await until(() => timeline.messages[1]);
    const { fileId } = elements[0]!.what.value as Media;
    const { host } = (await tea.download(fileId)) as unknown as { host: Blob };
    expect((await host.text()) === content).toBe(true);
  });

  test("two users chat through the hooks", async () => {
    expect(script).not.toContain("node_modules/react-dom");
    const { client } = start("ruth");
    await client.call("setProfile", { name: "露丝" });
    const { id } = await client.call("createConversation", {
      members: ["ravi"],
    });
    const errors: Error[] = [];
    const open = (user: string) => {
      const { app, client, store } = start(user);
      const { shown, unmount } = app.mountChat(
        { user, client, store, onError: (error) => errors.push(error) },
        id,
      );
      onTestFinished(unmount);
      return { app, shown };
    };
    const { app, shown: ruth } = open("ruth");
    const { shown: ravi } = open("ravi");
    await until(() => ruth.status === "connected");
    await until(() => {
      ruth.composer.setText("喝茶 🍵"); // again, since an indicator can be dropped
      return ravi.typing?.includes("ruth");
    });
    ruth.composer.submit();
    await expect
      .poll(() => ravi)
      .toMatchObject({
        texts: ["喝茶 🍵"],
        sender: "露丝",
        unread: 1n,
        members: 2,
      });
    ravi.markRead(ravi.messages);
    await until(() => ravi.unread === 0n);
    ruth.composer.sendFiles([app.blobOf("oolong")]);
    expect(await (await fetch(await until(() => ravi.url))).text()).toBe(
      "oolong",
    );
    expect(errors).toEqual([]);
  });

  test("the client fails over to a node that it has learned, and names a refused connection", async () => {
    const { app, client } = start("rolf");
    const { id } = await client.call("createConversation", { name: "tea" });
    const list = new app.ChatList(client, { store: new app.MemoryStore() });
    await cluster.kill(client.node!);
    await client.conversation(id).send("still here");
    expect(app.textOf(await until(() => list.chats[0]?.last))).toBe(
      "still here",
    );
    const late = start("rolf").client;
    expect((await until(() => late.connectionError)).message).toContain(
      "was refused",
    );
  });
}
