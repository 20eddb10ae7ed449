import type { ChatProviderProps } from "@quorate/react-native";
import { execFile } from "node:child_process";
import { once } from "node:events";
import { mkdtempSync, readFileSync, rmSync } from "node:fs";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { tmpdir } from "node:os";
import path from "node:path";
import { promisify } from "node:util";
import type { Browser, BrowserContextOptions, Page } from "playwright-core";
import { afterAll, beforeAll, expect, onTestFinished } from "vitest";
import { launch } from "../../../test/lib/browser.js";
import { web } from "../../../test/lib/paths.js";

const html = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Phone</title>
<meta name="viewport" content="width=device-width, initial-scale=1">
<style>html, body, #root { height: 100%; margin: 0 } #root { display: flex }</style>
<div id="root"></div><script src="/app.js"></script>`;

/** Bundles app.tsx with Metro, as Expo does for the web. */
async function bundle(): Promise<Buffer> {
  const dir = mkdtempSync(path.join(tmpdir(), "quorate-phone-"));
  const file = path.join(dir, "app.js");
  const command =
    "expo export:embed --platform web --dev false --minify false --entry-file ../test/browser/app.tsx --bundle-output";
  try {
    await promisify(execFile)("npx", [...command.split(" "), file], {
      cwd: path.join(web, "react-native/example"),
      env: {
        ...process.env,
        NODE_ENV: "production",
        EXPO_OFFLINE: "1",
        EXPO_NO_TELEMETRY: "1",
      },
    });
    return readFileSync(file);
  } finally {
    rmSync(dir, { recursive: true });
  }
}

/** Serves the app while the calling file's tests run. Returns a function that opens it at a phone's size. */
export function servePhone() {
  let browser: Browser;
  let script: Buffer;
  const server = createServer((request, response) =>
    response.end(request.url === "/app.js" ? script : html),
  );
  beforeAll(async () => {
    [script, browser] = await Promise.all([bundle(), launch()]);
    await once(server.listen(0, "127.0.0.1"), "listening");
  });
  afterAll(async () => {
    await browser?.close();
    server.close();
  });
  return async (
    settings: ChatProviderProps,
    options?: BrowserContextOptions,
    prepare?: (page: Page) => Promise<unknown>,
  ): Promise<Page> => {
    const context = await browser.newContext({
      viewport: { width: 390, height: 780 },
      locale: "en-US",
      ...options,
    });
    context.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
    const page = await context.newPage();
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    onTestFinished(async ({ task }) => {
      if (process.env.SCREENSHOTS && task.result?.state === "fail")
        await page.screenshot({
          path: `${process.env.SCREENSHOTS}/failed-${task.id}.png`,
        });
      await context.close();
      expect(errors).toEqual([]);
    });
    await page.addInitScript(`window.settings = ${JSON.stringify(settings)}`);
    await prepare?.(page);
    await page.goto(
      `http://127.0.0.1:${(server.address() as AddressInfo).port}`,
    );
    return page;
  };
}

/** The screen on top, or its sheet. */
const front = (page: Page) =>
  page.locator(':not([aria-hidden="true"], [aria-hidden="true"] *)');

export const text = (page: Page, wanted: string | RegExp) =>
  page.getByText(wanted, { exact: true }).and(front(page));
export const labelled = (page: Page, wanted: string | RegExp) =>
  page.getByLabel(wanted, { exact: true }).and(front(page));

export async function send(page: Page, message: string): Promise<void> {
  await labelled(page, "Message").fill(message);
  await labelled(page, "Send").click();
}

/** Drags a row sideways, and returns after the release. */
export async function swipe(
  page: Page,
  wanted: string,
  distance: number,
): Promise<void> {
  const { y, height } = (await text(page, wanted).boundingBox())!;
  await page.mouse.move(195 - distance / 2, y + height / 2);
  await page.mouse.down();
  await page.mouse.move(195 + distance / 2, y + height / 2, { steps: 12 });
  await page.mouse.up();
}

/** Presses a text until its sheet opens. */
export async function hold(page: Page, wanted: string): Promise<void> {
  await text(page, wanted).hover();
  await page.mouse.down();
  await page.getByRole("dialog").waitFor();
  await page.mouse.up();
}
