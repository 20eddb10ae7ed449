import axe from "axe-core";
import path from "node:path";
import type { Browser, Locator, Page } from "playwright-core";
import { expect } from "vitest";

/** The console in one browser tab. */
export class Tab {
  /** Uncaught errors, and violations of the content security policy. */
  readonly errors: string[] = [];

  private constructor(readonly page: Page) {
    page.on("pageerror", (error) => this.errors.push(error.message));
    page.on("console", (message) => {
      if (/Content Security Policy|Trusted/.test(message.text()))
        this.errors.push(message.text());
    });
  }

  /** Opens a URL in a new browser profile. */
  static async open(browser: Browser, url: string): Promise<Tab> {
    const tab = new Tab(
      await browser.newPage({ viewport: { width: 1280, height: 820 } }),
    );
    tab.page.setDefaultTimeout(60_000);
    await tab.page.goto(url);
    return tab;
  }

  get dialog(): Locator {
    return this.page.locator("dialog");
  }

  card(title: string): Locator {
    return this.page.locator(`section:has(h2:text-is("${title}"))`);
  }

  row(text: string): Locator {
    return this.page.locator("tbody tr, article", { hasText: text }).first();
  }

  /** Opens a page, such as "users?id=tom", and waits for its first responses. */
  async go(route: string): Promise<void> {
    await this.page.evaluate(
      (hash) =>
        new Promise((resolve) => {
          if (location.hash === hash) resolve(0);
          addEventListener("hashchange", () => setTimeout(resolve), {
            once: true,
          });
          location.hash = hash;
        }),
      `#/${route}`,
    );
    await this.page.locator("main:has(h1):not(:has([aria-busy]))").waitFor();
  }

  async sees(
    text: string | RegExp,
    within = this.page.locator("main"),
  ): Promise<void> {
    await within.filter({ hasText: text }).waitFor();
  }

  /** Presses a button with the keyboard. */
  async press(
    label: string,
    within = this.page.locator("main"),
  ): Promise<void> {
    await within
      .locator(`button:enabled:text-is("${label}")`)
      .first()
      .press("Enter");
  }

  async fill(
    fields: Record<string, string>,
    within = this.page.locator("main"),
  ): Promise<void> {
    for (const [label, value] of Object.entries(fields)) {
      const field = within.getByLabel(label, { exact: true });
      if (await field.evaluate((e) => e.tagName === "SELECT"))
        await field.selectOption(value);
      else await field.fill(value);
    }
  }

  /** Fills in the open dialog, and confirms it. */
  async confirm(fields: Record<string, string> = {}): Promise<void> {
    await this.fill(fields, this.dialog);
    await this.dialog.locator("button.primary:enabled").press("Enter");
  }

  /** Runs an action that must succeed. It returns the first secret or the text of its result, if it has one. */
  async act(
    label: string,
    within?: Locator,
    fields?: Record<string, string>,
  ): Promise<string> {
    await this.press(label, within);
    await this.confirm(fields);
    await this.dialog
      .locator("form:not(:has([role=alert]))")
      .waitFor({ state: "detached" });
    expect(await this.dialog.locator("[role=alert]").allTextContents()).toEqual(
      [],
    );
    if (!(await this.dialog.count())) return "";
    const result = await this.dialog.evaluate(
      (d) => d.querySelector("input")?.value ?? d.textContent,
    );
    await this.press("Close", this.dialog);
    await this.dialog.waitFor({ state: "detached" });
    return result;
  }

  /** Checks the page with axe, and its layout. */
  async inspect(name: string): Promise<void> {
    if (!(await this.page.evaluate(() => "axe" in window)))
      await this.page.evaluate(axe.source);
    const violations = await this.page.evaluate(async () => {
      const results = await (window as unknown as { axe: typeof axe }).axe.run({
        resultTypes: ["violations"],
        preload: false,
      });
      return results.violations.map((v) => `${v.id}: ${v.nodes[0]?.html}`);
    });
    expect.soft(violations, name).toEqual([]);
    await this.look(name);
  }

  /** Checks that the page fits the window. SCREENSHOTS names a directory for a picture of it. */
  async look(name: string): Promise<void> {
    expect
      .soft(
        await this.page.evaluate(
          () => document.documentElement.scrollWidth > innerWidth,
        ),
        `${name} is too wide`,
      )
      .toBe(false);
    if (process.env.SCREENSHOTS)
      await this.page.screenshot({
        path: path.join(
          process.env.SCREENSHOTS,
          `${name.replace(/\W/g, "-")}.png`,
        ),
      });
  }
}
