// Single sign-on against a real OpenID provider. The tests share one cluster, and run in order.
import { writeFileSync } from "node:fs";
import http from "node:http";
import path from "node:path";
import type { Browser } from "playwright-core";
import { beforeAll, describe, expect, test } from "vitest";
import { IdentityProvider, listen } from "./console/identity-provider.js";
import { Tab } from "./console/tab.js";
import { hasChromium, launch } from "./lib/browser.js";
import { Cluster } from "./lib/cluster.js";
import { codeBlocks, shell } from "./lib/manual.js";
import { program } from "./lib/paths.js";

const markup = "<u id=injected>Mia</u>";
const people = {
  ann: { email: "ann@example.com", groups: ["staff", "sre"] },
  bob: { email: "bob@example.com", groups: ["support"] },
  mia: { name: markup, groups: ["trust"] },
  kim: { email: "kim@example.com", groups: ["sre"] },
  eve: { email: "eve@example.com", groups: ["staff"] },
};

describe.runIf(hasChromium)("single sign-on, in Chromium", () => {
  const cluster = Cluster.forTests();
  let browser: Browser, provider: IdentityProvider, url: string;

  // The load balancer sends the start and the finish of a sign-in to different nodes.
  const balancer = http.createServer((request, response) => {
    const node = ["start", "finish"].indexOf(path.basename(request.url!)) + 1;
    const { method, headers } = request;
    request.pipe(
      http
        .request(cluster.servers[node]! + request.url, { method, headers })
        .on("response", (answer) =>
          answer.pipe(response.writeHead(answer.statusCode!, answer.headers)),
        )
        .on("error", () => response.destroy()),
    );
  });

  beforeAll(async () => {
    url = `${await listen(balancer)}/console/`;
    provider = await IdentityProvider.start(url, people);
    browser = await launch();
    writeFileSync(path.join(cluster.dir, "secret.txt"), `${provider.secret}\n`);
    return async () => {
      await browser.close();
      provider.stop();
      balancer.close().closeAllConnections();
    };
  });

  const run = (commands: string) =>
    shell(commands, cluster.dir, {
      PATH: `${path.dirname(program("quorate"))}:${process.env.PATH}`,
      QUORATE_PROFILE: path.join(cluster.dir, "profile.json"),
    });

  /** Returns the guide's block that has a text, with this test's addresses. */
  const guide = (text: string) =>
    codeBlocks("docs/operations/single-sign-on.md")
      .find((block) => block.code.includes(text))!
      .code.replace("https://login.example.com", provider.issuer)
      .replace("https://chat.example.com/console/", url)
      .replace("APP_ID", cluster.app.id);

  async function toProvider(at = url): Promise<Tab> {
    const tab = await Tab.open(browser, at);
    await tab.press("Sign in with single sign-on");
    return tab;
  }

  async function logIn(tab: Tab, person: keyof typeof people): Promise<Tab> {
    await tab.page.getByLabel("Login").fill(person);
    await tab.page.getByLabel("Login").press("Enter");
    return tab;
  }

  const signIn = async (person: keyof typeof people, at = url) =>
    logIn(await toProvider(at), person);

  const account = (tab: Tab) => tab.page.locator(".account");

  const audit = async (flags: string) =>
    (await run(`quorate audit --json ${flags}`))
      .split("\n")
      .filter(Boolean)
      .map((line) => JSON.parse(line) as Record<string, string>);

  test("the guide's command turns it on, and a wrong secret is refused", async () => {
    const set = guide("sso set");
    await expect(
      run(`echo mistyped | ${set.replace("secret.txt", "-")}`),
    ).rejects.toThrow("refuses the client id or secret");
    expect(await run("quorate operator sso show")).toContain("is off");
    const shown = (await run(set)) + (await run("quorate audit --json"));
    expect(shown).toContain("support=read-only");
    expect(shown).not.toContain(provider.secret);
  });

  test("a person signs in, acts under their name, and signs out", async () => {
    const tab = await Tab.open(browser, `${url}#/operators`);
    await tab.sees("Sign in with single sign-on");
    await tab.inspect("sso-sign-in");
    await tab.press("Sign in with single sign-on");
    await logIn(tab, "ann");
    await tab.sees("sso:ann@example.com", account(tab));
    expect(tab.page.url()).toBe(`${url}#/operators`);
    await tab.act("New key", undefined, { Name: "script" });
    await tab.look("sso-operators");
    await tab.go("audit");
    await tab.sees("subject ann", tab.row("POST /v1/operator/keys"));
    await tab.look("sso-audit");
    expect(await run(guide("quorate audit"))).toMatch(
      /sso:ann@example.com .* sso.sign_in .*group=sre role=full/,
    );

    const key = await tab.page.evaluate(() =>
      sessionStorage.getItem("quorate.operator-key"),
    );
    await tab.press("Sign out", account(tab));
    await tab.press("Sign in with single sign-on");
    const headers = { Authorization: `Bearer ${key}` };
    expect((await fetch(`${url}../v1/whoami`, { headers })).status).toBe(401);
    await logIn(tab, "bob"); // although the provider remembers Ann
    await tab.sees("Read-only key");
    expect(tab.errors).toEqual([]);
  });

  test("a moderator starts at a node's own address, and their name stays text", async () => {
    const tab = await signIn("mia", `${cluster.servers[1]}/console/`);
    await tab.sees(markup, account(tab));
    await tab.sees("Moderator", tab.page.locator("aside"));
    expect(await tab.page.locator("#injected").count()).toBe(0);
  });

  test("a person without a role is refused, and that is recorded", async () => {
    const tab = await signIn("eve");
    await tab.sees("eve@example.com is in no group that has a role");
    await tab.inspect("sso-refused");
    await expect
      .poll(() => audit("--actor eve"))
      .toMatchObject([{ actor: "sso:eve@example.com", outcome: "refused" }]);
  });

  test("the provider's response works only in the tab that asked for it", async () => {
    const first = await toProvider();
    await first.page.route("**/sso/finish", (route) => route.abort());
    const response = first.page.waitForRequest(/\/console\/\?code=/);
    await logIn(first, "ann");
    const link = (await response).url();
    await (await Tab.open(browser, link)).sees("this tab did not start it");
    const waiting = await toProvider();
    await waiting.page.getByLabel("Login").waitFor();
    await waiting.page.goto(link);
    await waiting.sees("this tab did not start it");
  });

  test("before it creates a key, a session follows the provider", async () => {
    const tab = await signIn("kim");
    await tab.sees("kim@", account(tab));
    const key = await tab.page.evaluate(() =>
      sessionStorage.getItem("quorate.operator-key"),
    );
    const create = async (name: string) =>
      (
        await fetch(`${url}../v1/operator/keys`, {
          method: "POST",
          headers: { Authorization: `Bearer ${key}` },
          body: JSON.stringify({ name }),
        })
      ).status;
    expect(await Promise.all(["a", "b"].map(create))).toEqual([200, 200]);
    people.kim.groups = ["support"];
    expect(await create("c")).toBe(403);
    await tab.sees("Read-only key");
    Reflect.deleteProperty(people, "kim");
    expect(await create("d")).toBe(401);
    await tab.sees("Your session has ended");
  });

  test("revoking a person, or changing the roles, ends sessions", async () => {
    const [ann, bob] = [await signIn("ann"), await signIn("bob")];
    await ann.sees("ann@", account(ann));
    await bob.sees("bob@", account(bob));
    await run(guide("key revoke"));
    await ann.sees("Your session has ended");
    await run(
      guide("sso set")
        .replace("--client-secret-file secret.txt", "")
        .replace("support=", "helpdesk="),
    );
    await bob.sees("Your session has ended");
    await bob.press("Sign in with single sign-on");
    await bob.sees("bob@example.com is in no group");
  });

  test("while the provider is down, sessions and operator keys work", async () => {
    const ann = await signIn("ann");
    await ann.sees("ann@", account(ann));
    provider.stop();
    await ann.go("operators");
    await ann.sees("script");
    const tab = await Tab.open(browser, url);
    const key = await run("quorate operator key create emergency");
    await tab.fill({ "Operator key": key });
    await tab.press("Sign in");
    await tab.sees("emergency", account(tab));

    await run(guide("sso remove"));
    await ann.sees("Your session has ended");
    await tab.go("operators");
    await tab.sees("emergency");
  });
});
