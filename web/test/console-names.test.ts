import type { Browser } from "playwright-core";
import { afterAll, beforeAll, describe, expect, test } from "vitest";
import { Tab } from "./console/tab.js";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import { post, type Fields } from "./lib/server-api.js";

describe.skipIf(!hasChromium)("the console's names, in Chromium", () => {
  const cluster = Cluster.forTests({ args: ["--nodes=1"] });
  const long = "W".repeat(64);
  let browser: Browser, tab: Tab, direct: string;

  async function call(
    operation: string,
    request: Fields,
    user?: string,
  ): Promise<string> {
    const { status, body } = await post(cluster, operation, request, user);
    expect(status, JSON.stringify(body)).toBe(200);
    return String(body.id);
  }

  beforeAll(async () => {
    direct = await call("open_pair", { user: "bob" }, "ann");
    await call(
      "create_conversation",
      { unique: true, members: ["cal"] },
      "ann",
    );
    await call("create_conversation", { name: "Tea", members: ["bob"] }, "ann");
    await call("create_conversation", { id: long, name: long + long }, long);
    await call("set_profile", { user: "bob", name: "The Admin" });
    for (const [conversation, from, by] of [
      [direct, "bob", "ann"],
      [long, long, long],
    ]) {
      const id = await call(
        "send_message",
        { conversation, text: `Rude, says ${from}` },
        from,
      );
      await call("report", { conversation, id, reason: by!.repeat(4) }, by);
    }
    await call("report", { user: "bob", reason: "Impostor" }, "ann");
    const response = await fetch(`${cluster.servers[0]}/v1/operator/keys`, {
      method: "POST",
      headers: {
        "X-Quorate-App": cluster.app.id,
        Authorization: `Bearer ${cluster.app.master_key}`,
      },
      body: JSON.stringify({ name: "mod" }),
    });
    const { key } = (await response.json()) as { key: string };
    browser = await launch();
    tab = await Tab.open(browser, `${cluster.servers[0]}/console/#key=${key}`);
    tab.page.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
    await tab.page.setViewportSize({ width: 1200, height: 820 });
    await tab.sees("Nodes up");
  });
  afterAll(() => browser?.close());

  test("fault 14: a direct chat is named by its users", async () => {
    for (const [route, card] of Object.entries({
      conversations: "Newest conversations",
      "users?id=bob": "Member of",
      reports: "Waiting for review",
    })) {
      await tab.go(route);
      await tab.card(card).getByRole("link", { name: "ann and bob" }).waitFor();
    }
    await tab.go("conversations?name=ann");
    await expect
      .poll(async () =>
        (
          await tab.page.locator("td[data-column=Name]").allTextContents()
        ).sort(),
      )
      .toEqual(["ann and bob", "ann and cal"]);
    await tab.page.getByRole("link", { name: "ann and bob" }).click();
    await tab.sees(/ann and bob.*direct chat/, tab.card("Details"));
    expect(decodeURIComponent(tab.page.url())).toContain(direct);
    await tab.inspect("direct-chat");
  });

  test("fault 14: long ids push no column out of view at 1200 px", async () => {
    for (const route of [
      "conversations",
      `conversations?id=${long}`,
      `users?id=${long}`,
      "reports",
      "audit",
    ]) {
      await tab.go(route);
      await tab.row(long).waitFor();
      const hidden = await tab.page
        .locator(".scroll, article")
        .evaluateAll((all) =>
          all.map((table) => table.scrollWidth - table.clientWidth),
        );
      expect.soft(Math.max(...hidden), route).toBe(0);
      await tab.inspect(`long-${route.slice(0, 16)}`);
    }
  });

  test("the report of a user is upheld", async () => {
    await tab.go("reports");
    await tab.sees(/bob.*The Admin.*ann/, tab.row("Impostor"));
    await tab.act("Uphold", tab.row("Impostor"));
    await tab.go("reports?decided=true");
    await tab.sees("uphold by mod", tab.row("Impostor"));
    expect(tab.errors).toEqual([]);
  });
});
