// The tests share one cluster and one tab, and run in order.
import { connect, signToken, type Client } from "@quorate/client";
import { once } from "node:events";
import { readdirSync, writeFileSync } from "node:fs";
import http from "node:http";
import type { AddressInfo } from "node:net";
import path from "node:path";
import type { Browser } from "playwright-core";
import {
  afterAll,
  afterEach,
  beforeAll,
  describe,
  expect,
  onTestFinished,
  test,
} from "vitest";
import { WebSocket } from "ws";
import type { Status } from "../console/src/cluster/status.js";
import { largeStatus, withZoneDown } from "./console/large-status.js";
import { Tab } from "./console/tab.js";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import { until } from "./lib/until.js";

/** Used for names, ids and messages. It must never become an element. */
const markup = `<u id=injected>é/?#&"</u>`;

/** Each page, with a text that shows that its data arrived. */
const pages: Record<string, string> = {
  overview: "follower",
  metrics: "Write latency",
  shards: "lost.after",
  doctor: "certificates",
  backups: "Backups kept",
  apps: markup,
  usage: "No quota",
  keys: "Master key",
  settings: "conversation.join",
  push: "push.notice",
  webhooks: "events.webhook",
  words: markup,
  announcements: "Nothing yet",
  reports: markup,
  "users?id=tom": markup,
  bans: "Nobody is banned",
  conversations: markup,
  "conversations?id=tea": markup,
  classes: markup,
  operators: "viewer",
  audit: "127.0.0.1",
};

describe.skipIf(!hasChromium)("the console, in Chromium", () => {
  const cluster = Cluster.forTests();
  let browser: Browser, tab: Tab, tom: Client;
  let key: string, readOnlyKey: string, address: string, otherOrigin: string;
  /** The changes that the console has sent. */
  const changes: [method: string, route: string, body: unknown][] = [];

  // The app's webhook, which is also the page of another origin.
  let accepting = false,
    delivered = "";
  const server = http.createServer((request, response) => {
    let body = "";
    request
      .on("data", (chunk) => (body += chunk))
      .on("end", () => {
        const accepted = accepting || !body.includes("undeliverable");
        if (accepted) delivered += body;
        response
          .writeHead(accepted ? 200 : 400, {
            "Content-Type": "text/html",
          })
          .end("<p>Another site");
      });
  });

  const send = (
    bearer: string,
    method: string,
    route: string,
    body?: unknown,
    headers = {},
  ) =>
    fetch(cluster.servers[0] + route, {
      method,
      body: body ? JSON.stringify(body) : undefined,
      headers: {
        Authorization: `Bearer ${bearer}`,
        "X-Quorate-App": cluster.app.id,
        "Content-Type": "application/json",
        ...headers,
      },
    });

  async function call<T = unknown>(
    method: string,
    route: string,
    body?: unknown,
    headers = {},
  ): Promise<T> {
    const response = await send(
      key ?? cluster.app.master_key,
      method,
      route,
      body,
      headers,
    );
    if (!response.ok) throw new Error(`${route}: ${await response.text()}`);
    return (await response.json()) as T;
  }

  const say = (conversation: string, text: string) =>
    call(
      "POST",
      "/v1/send_message",
      { conversation, text },
      { "X-Quorate-User": "tom" },
    );
  const settings = async () =>
    (await call<{ settings: Record<string, string> }>("GET", "/v1/app"))
      .settings;

  /** Repeats a message until a new sink sees it. A sink starts a moment after it is set up. */
  const sayUntil = (
    conversation: string,
    text: string,
    seen: () => boolean | Promise<boolean>,
  ) =>
    expect
      .poll(
        async () => (await seen()) || void (await say(conversation, text)),
        { interval: 1000 },
      )
      .toBe(true);

  beforeAll(async () => {
    await once(server.listen(0, "127.0.0.1"), "listening");
    otherOrigin = `http://127.0.0.1:${(server.address() as AddressInfo).port}`;
    address = `${cluster.servers[0]}/console/`;
    ({ key } = await call<{ key: string }>("POST", "/v1/operator/keys", {
      name: "ann",
    }));
    await call("PATCH", "/v1/app", {
      settings: {
        "events.webhook": otherOrigin,
        "events.secret": `whsec_${"A".repeat(32)}`,
      },
    });
    await call("POST", "/v1/create_conversation", {
      id: "tea",
      name: markup,
      preset: "PRESET_PUBLIC",
      owner: "tom",
      members: [
        markup,
        ...Array.from({ length: 25 }, (_, i) => `user${i + 10}`),
      ],
    });
    await call("POST", "/v1/create_conversation", {
      id: "orders",
      name: "Orders (EU)",
      members: ["tom"],
    });
    await call("POST", "/v1/set_profile", { user: "tom", name: markup });
    await call("POST", "/1.1/classes/Note", { text: markup, likes: 3 });
    await call("POST", "/1.1/classes/Note", { text: "Popular", likes: 30 });
    await call("PUT", "/1.1/classes/_Permission/Note", {
      delete: { "role:admin": true },
    });
    await call(
      "POST",
      "/1.1/classes/Wide",
      Object.fromEntries(Array.from({ length: 30 }, (_, i) => [`c${i}`, i])),
    );
    await call("POST", "/1.1/users", {
      username: "spike",
      password: "a long password",
      email: "spike@example.org",
    });
    const { id: app, key: appKey } = cluster.app;
    tom = await connect({
      servers: cluster.servers,
      app,
      device: "laptop",
      token: () => signToken({ app, key: appKey, user: "tom" }),
      WebSocket,
    });
    browser = await launch();
    tab = await Tab.open(browser, address);

    tab.page.on("request", (request) => {
      const route = new URL(request.url()).pathname;
      if (
        request.method() !== "GET" &&
        !/^\/v1\/(get_|list_|history|cluster\/doctor|operator\/links)/.test(
          route,
        )
      )
        changes.push([request.method(), route, request.postDataJSON()]);
    });
  });
  afterAll(async () => {
    await tom?.close();
    await browser?.close();
    server.close();
    server.closeAllConnections();
  });
  afterEach(() => expect(tab.errors.splice(0)).toEqual([]));

  test("only a valid key signs in, and a link does not leave it in the address", async () => {
    await tab.fill({ "Operator key": `qop_${"x".repeat(43)}` });
    await tab.press("Sign in");
    await tab.sees("wrong, revoked or expired");
    await tab.inspect("sign-in");
    await tab.page.goto(`${address}#key=${key}`);
    await tab.sees("3 of 3");
    expect(tab.page.url()).toBe(`${address}#/overview`);
    expect(await tab.page.context().cookies()).toEqual([]);
  });

  test("the webhook gets events, and begins to refuse one", async () => {
    await sayUntil("orders", "probe", () => delivered.includes("probe"));
    await say("orders", "undeliverable"); // a dead letter in 15 s, while the next tests run
  });

  test("nodes and shards", async () => {
    expect(await tab.act("Add node")).toMatch(/^\S{40,}$/);
    await tab.press("Drain", tab.row("n3"));
    await tab.confirm();
    await tab.sees("let another node join first", tab.dialog);
    await tab.go("shards");
    await tab.act("Edit", tab.row("lost.after"), { Value: "45m" });
    await tab.sees("45m", tab.row("lost.after"));
  });

  test("a backup schedule", async () => {
    const dir = path.join(cluster.nodes[0]!.dir, "../backups");
    await tab.go("backups");
    await tab.press("Schedule backups");
    await tab.confirm({ Location: "nowhere" });
    await tab.sees("absolute directory", tab.dialog);
    await tab.inspect("dialog");
    await tab.confirm({ Location: dir });
    await tab.sees("needs a passphrase", tab.dialog);
    await tab.confirm({ "New passphrase": "correct horse battery staple" });
    await tab.dialog.waitFor({ state: "detached" });
    await tab.act("Back up now");
    const id = await tab
      .card("Recent backups")
      .locator("td code")
      .first()
      .textContent();
    expect(readdirSync(path.join(dir, "backups"))).toContain(id);

    const passphrase = `${dir}-passphrase`;
    writeFileSync(passphrase, "four words of passphrase");
    const shows = (name: string, encrypted: string) =>
      expect
        .poll(() => tab.card("Schedule").textContent(), { timeout: 20_000 })
        .toMatch(new RegExp(`backups-${name}.*Encrypted${encrypted}`));
    for (const [name, file] of Object.entries({ a: passphrase, b: "" })) {
      await tab.act("Edit schedule", undefined, {
        Location: `${dir}-${name}`,
        "Passphrase file": file,
      });
      await shows(name, "Yes");
    }
    await tab.press("Edit schedule");
    await tab.dialog.getByLabel("Do not encrypt").check();
    await tab.confirm({ Location: `${dir}-c` });
    await tab.dialog.waitFor({ state: "detached" });
    await shows("c", "No");
    await tab.sees("not encrypted");
  });

  test("settings change only in the selected app", async () => {
    await tab.go("apps");
    const other = await tab.act("New app", undefined, { Name: markup });
    await tab.go("usage");
    await tab.fill({ "Selected app": other });
    await tab.press("Edit", tab.row("quota.sessions"));
    await tab.confirm({ Value: "many" });
    await tab.sees('"many"', tab.dialog);
    await tab.confirm({ Value: "500" });
    await tab.sees("Quota: 500");
    expect(await settings()).not.toHaveProperty(["quota.sessions"]);
    await tab.go("settings");
    await tab.fill({ "Filter settings": "pair.blocked" });
    await tab.act("Edit", tab.row("pair.blocked"), { Value: "refused" });
    expect(await settings()).toHaveProperty(["pair.blocked"], "refused");
    await tab.act("Reset", tab.row("pair.blocked"));
    expect(await settings()).not.toHaveProperty(["pair.blocked"]);
  });

  test("app keys and operator keys", async () => {
    await tab.go("keys");
    const master = await tab.act("New key", undefined, { Kind: "master" });
    expect((await send(master, "GET", "/v1/app")).status).toBe(200);
    await tab.act("Revoke", tab.row("older"));
    expect((await send(cluster.app.master_key, "GET", "/v1/app")).status).toBe(
      401,
    );
    await tab.go("operators");
    readOnlyKey = await tab.act("New key", undefined, { Name: "viewer" });
  });

  test.each(["Escape", "Enter", "navigation"])(
    "a new key stays on screen after %s",
    async (input) => {
      await tab.go("keys");
      await tab.press("New key");
      await tab.confirm();
      await tab.sees("Copy this now", tab.dialog);
      if (input === "navigation") await tab.go("apps");
      else for (let i = 0; i < 3; i++) await tab.page.keyboard.press(input);
      expect(await tab.dialog.getByText("Copy this now").isVisible()).toBe(
        true,
      );
      await tab.press("Close", tab.dialog);
      await tab.dialog.waitFor({ state: "detached" });
    },
  );

  test("apps with the same name can be told apart", async () => {
    await tab.go("apps");
    const twin = await tab.act("New app", undefined, { Name: markup });
    await tab.go(`keys?app=${twin}`);
    expect(
      await tab.page
        .locator("option:checked", { hasText: markup })
        .textContent(),
    ).toContain(twin);
    await tab.press("New key");
    await tab.sees(twin, tab.dialog);
  });

  test("a dialog keeps its app when the default app changes", async () => {
    await tab.go("settings");
    await tab.fill({ "Filter settings": "pair.blocked" });
    await tab.press("Edit", tab.row("pair.blocked"));
    const { id } = await call<{ id: string }>("POST", "/v1/apps", {
      name: "Next",
    });
    const makeDefault = async (app: string) => {
      await call("PUT", "/v1/operator", { app });
      await tab.page
        .locator("button:text-is('Refresh')")
        .dispatchEvent("click");
      await expect
        .poll(() => tab.page.getByLabel("Selected app").inputValue())
        .toBe(app);
    };
    onTestFinished(() => makeDefault(cluster.app.id));
    await makeDefault(id);
    await tab.confirm({ Value: "refused" });
    await tab.dialog.waitFor({ state: "detached" });
    expect(await settings()).toHaveProperty(["pair.blocked"], "refused");
  });

  test("push", async () => {
    await tab.go("push");
    await tab.act("Set credentials", undefined, {
      Service: "webhook",
      Credentials: JSON.stringify({
        url: otherOrigin,
        secret: `whsec_${"A".repeat(32)}`,
      }),
    });
    expect(
      await tab.act("Send a test", undefined, { "User id": "tom" }),
    ).toContain("no device");
    await tab.act("Delete", tab.card("Push services"));
    await tab.sees("No push service");
  });

  test("a listed word leads to a report, and its message is removed", async () => {
    await tab.go("words");
    await tab.act("Edit", tab.card("Report"), { Words: `lottery\n${markup}` });
    const reported = async (text: string) =>
      JSON.stringify(await call("GET", "/v1/app/reports")).includes(text);
    await sayUntil("tea", `lottery ${markup}`, () => reported("lottery"));
    await say("tea", "Win the lottery");
    await until(() => reported("Win the lottery"));
    await tab.go("reports");
    await tab.act("Remove", tab.row("Win the lottery"));
    await tab.go("reports?decided=true");
    await tab.sees("remove by ann");
  });

  test("a conversation's members are paged, and reading its messages is audited", async () => {
    await tab.go("conversations");
    await tab.fill({ "Name or id": "s (eu" });
    await tab.press("Find");
    await tab.sees("Orders (EU)", tab.card("Matches"));
    expect(await tab.page.locator("tbody tr").count()).toBe(1);
    await tab.go("conversations?id=tea");
    await tab.press("Next", tab.card("Members"));
    await tab.act("Ban", tab.row("user34"));
    await tab.sees("user34", tab.card("Bans"));
    const reads = async () =>
      (
        await call<{ entries: unknown[] }>(
          "GET",
          "/v1/audit?actor=ann&action=history",
        )
      ).entries.length;
    expect(await reads()).toBe(0);
    await tab.press("Show messages");
    await tab.sees(markup, tab.card("Messages"));
    await tab.sees("recalled", tab.card("Messages"));
    await tab.inspect("messages");
    await tab.act("Recall", tab.card("Messages"));
    await tab.act("Lift ban");
    await tab.sees("Nobody is banned");
    await until(reads);
    await tab.go("audit?action=history");
    await tab.sees(/ann.*history.*tea/, tab.row("history"));
  });

  test("classes", async () => {
    await tab.go("classes");
    await tab.sees("role:admin", tab.card("Permissions"));
    await tab.fill({ Where: '{"likes":{"$gt":10}}' });
    await tab.press("Find");
    await tab.row(markup).waitFor({ state: "detached" });
    await tab.sees("Popular");
    await tab.fill({ Class: "_User" });
    await tab.sees("spike@example.org");
    await tab.go("classes?class=Wide");
    expect(await tab.card("Objects").textContent()).toMatch(
      /20 of 3\d columns/,
    );
  });

  test("every page is accessible, shows names as text, and offers a read-only key no change", async () => {
    await until(
      async () =>
        (await call<{ letters: unknown[] }>("GET", "/v1/app/letters")).letters
          .length > 0,
    );
    await tab.page.goto(`${address}#key=${readOnlyKey}`);
    onTestFinished(async () => {
      await tab.page.goto(`${address}#key=${key}`);
      await tab.sees("ann", tab.page.locator(".account"));
    });
    await tab.sees("Read-only key");
    const menu = await tab.page
      .locator("nav a")
      .evaluateAll((links) =>
        links.map((a) => a.getAttribute("href")!.slice(2)),
      );
    expect([
      ...new Set(Object.keys(pages).map((route) => route.split("?")[0])),
    ]).toEqual(menu);
    for (const [route, text] of Object.entries(pages)) {
      await tab.go(route);
      await tab.sees(text);
      expect
        .soft(
          await tab.page
            .locator("#injected, [role=alert], [aria-haspopup]:enabled")
            .allTextContents(),
          route,
        )
        .toEqual([]);
      await tab.inspect(route);
    }
  });

  test("a dead letter is delivered again", async () => {
    await tab.go("webhooks");
    accepting = true;
    await tab.act("Retry", tab.row("orders"));
    await expect.poll(() => delivered).toContain("undeliverable");
  });

  test("users are found, signed out, banned and erased, but only after a confirmation", async () => {
    await tab.go("users?id=spike@example.org");
    await tab.sees("spike", tab.card("Matching accounts"));
    await tab.go("users?id=tom");
    await tab.act("Sign out", tab.row("laptop"));
    await tab.sees("No named device");
    await tab.act("Sign out everywhere");
    await tab.go(`users?id=${encodeURIComponent(markup)}`);
    await tab.sees("tea", tab.card("Member of"));
    const before = changes.length;
    await tab.press("Erase");
    await tab.page.keyboard.press("Enter");
    await tab.page.keyboard.press("Escape");
    await tab.dialog.waitFor({ state: "detached" });
    expect(changes.length).toBe(before);
    expect(await tab.page.locator(":focus").textContent()).toBe("Erase");
    await tab.act("Ban");
    await tab.sees("banned");
    await tab.act("Lift ban");
    await tab.sees("allowed");
    expect(
      await tab.act("Erase", undefined, {
        [`Type ${markup} to confirm`]: markup,
      }),
    ).toMatch(/Erased \d+ rows/);
    await tab.sees("No conversations");
  });

  test("the node refuses all those changes with a read-only key", async () => {
    expect(changes.length).toBeGreaterThan(20);
    for (const change of changes)
      expect
        .soft((await send(readOnlyKey, ...change)).status, change[1])
        .toBe(403);
  });

  test("a page of another origin can neither frame the console nor use its session", async () => {
    const before = await call("GET", "/v1/apps");
    await tab.page.goto(otherOrigin); // in the tab that is signed in
    const read = await tab.page.evaluate(async (address) => {
      const apps = new URL("/v1/apps", address);
      await fetch(apps, {
        method: "POST",
        mode: "no-cors",
        credentials: "include",
        body: '{"name":"forged"}',
      }).catch(() => {});
      await new Promise((onload) =>
        document.body.append(
          Object.assign(document.createElement("iframe"), {
            src: address,
            onload,
          }),
        ),
      );
      return fetch(apps, { credentials: "include" }).then(
        () => "read",
        () => "blocked",
      );
    }, address);
    expect(read).toBe("blocked");
    expect(await call("GET", "/v1/apps")).toEqual(before);
    await expect.poll(() => tab.errors.join()).toContain("frame-ancestors");
    expect(await tab.page.frames()[1]!.locator("#root").count()).toBe(0);
    tab.errors.length = 0;
    await tab.page.goto(address);
    await tab.sees("Nodes up");
  });

  test("100 nodes and 1,000 shards are paged, with problems first", async () => {
    const json = largeStatus(await call<Status>("GET", "/v1/cluster/status"));
    await tab.page.route("**/v1/cluster/status", (route) =>
      route.fulfill({ json }),
    );
    onTestFinished(() => tab.page.unroute("**/v1/cluster/status"));
    await tab.page.emulateMedia({ colorScheme: "dark" });
    await tab.go("overview");
    await tab.press("Refresh");
    await tab.sees("1–25 of 100");
    await tab.sees("n77", tab.card("Nodes").locator("tbody tr").first());
    await tab.sees("n2 is 1,200 entries behind");
    expect(await tab.page.locator(".topology line").allTextContents()).toEqual([
      "n5 – n40: relayed",
    ]);
    await tab.inspect("large");
    await tab.go("shards");
    expect(await tab.card("All shards").textContent()).toContain(
      "n44 quarantined",
    );
    await tab.press("Next", tab.card("All shards"));
    await tab.sees("26–50 of 1,000");
  });

  test("a zone that is down is shown once, with its details on request", async () => {
    const json = withZoneDown(
      largeStatus(await call<Status>("GET", "/v1/cluster/status")),
    );
    const problem = (text: string) => ({
      level: "problem",
      check: "nodes",
      text,
    });
    await tab.page.route("**/v1/cluster/status", (route) =>
      route.fulfill({ json }),
    );
    await tab.page.route("**/v1/cluster/doctor", (route) =>
      route.fulfill({
        json: {
          findings: json.warnings!.map(problem),
          summary: json.summary!.map(problem),
        },
      }),
    );
    onTestFinished(() => tab.page.unrouteAll());
    await tab.go("overview");
    await tab.sees('zone "b" is down');
    await tab.sees("0 of 33", tab.card("Zones").locator("tbody tr").first());
    expect(await tab.page.locator(".topology text").allTextContents()).toEqual([
      "a",
      "b",
      "c",
    ]);
    await tab.inspect("zone down");
    await tab.go("shards");
    await tab.sees("1,000 under-replicated");
    await tab.look("zone down, shards");
    await tab.go("doctor");
    expect(await tab.page.locator("tbody tr").count()).toBe(2);
    await tab.look("zone down, doctor");
    await tab.press("Show all 33");
    await tab.sees("1–25 of 33");
  });

  test("every page works on a phone while another node is killed", async () => {
    await tab.page.setViewportSize({ width: 390, height: 820 });
    await tab.press("Menu", tab.page.locator("aside"));
    await tab.page.getByRole("link", { name: "Overview" }).click();
    await cluster.kill("n3");
    await tab.sees("down", tab.row("n3"));
    await tab.inspect("killed");
    const degraded = {
      metrics: "no answer from n3",
      shards: "n3 missing",
      doctor: "problem",
      backups: "no answer from n3",
    };
    for (const [route, text] of Object.entries({ ...pages, ...degraded })) {
      await tab.go(route);
      await tab.sees(text);
      await tab.look(`phone-${route}`);
    }
    await cluster.restart("n3");
  });

  test("it says when its own node is killed, and recovers by itself", async () => {
    await tab.go("overview");
    await cluster.kill("n1");
    await tab.sees(/node is unavailable.*n2.*Showing data from.*Unknown/);
    expect.soft(await tab.page.locator(".notice").count()).toBe(1);
    await tab.look("outage");
    await tab.go("keys");
    await tab.sees("Retrying");
    await cluster.restart("n1");
    await tab.sees("Master key");
    await expect.poll(() => tab.page.locator(".notice").count()).toBe(0);
  });

  test("revoking a key signs its tab out", async () => {
    await tab.go("operators");
    await tab.press("Revoke", tab.row("ann you"));
    await tab.confirm();
    await tab.sees("wrong, revoked or expired");
    expect(await tab.page.evaluate(() => sessionStorage.length)).toBe(0);
  });
});
