// What the tests of the kit and of the demo do with a page.
import path from "node:path";
import axe from "axe-core";
import type { Locator, Page } from "playwright-core";
import { expect } from "vitest";

/** Selects the texts of the messages that the cluster has. */
export const stored = ".qr-message:not(.qr-unsent) .qr-text";

/** Polls the texts of the elements that match a selector. */
export const shows = (page: Page, selector: string) =>
  expect.poll(() => page.locator(selector).allTextContents());

/**
 * Reloads from inside the page, which the kit learns of at once. It learns of `page.reload()` a few milliseconds
 * late, and Chromium drops that reload if the kit removes the history entry of a closed dialog meanwhile.
 */
export async function reloadPage(page: Page): Promise<void> {
  await Promise.all([
    page.waitForEvent("load"),
    page.evaluate(() => void setTimeout(() => location.reload())),
  ]);
}

/** Replaces a field's text, key by key. In Firefox, Playwright's `fill` does not reach React. */
export async function typeInto(field: Locator, text: string): Promise<void> {
  await field.selectText();
  if (text) await field.pressSequentially(text);
  else await field.press("Backspace");
}

/** Polls the widths of the sent pictures. One that has not loaded has 0. */
export const pictures = (page: Page) =>
  expect.poll(() =>
    page
      .locator(".qr-message:not(.qr-unsent) img")
      .evaluateAll((all: HTMLImageElement[]) =>
        all.map((img) => img.naturalWidth),
      ),
  );

/** Polls the texts of the messages that are at least partly inside the list's viewport. */
export const onScreen = (page: Page) => expect.poll(() => visibleTexts(page));

export function visibleTexts(page: Page): Promise<string[]> {
  return page.locator(".qr-item .qr-text").evaluateAll((all) =>
    all.flatMap((text) => {
      const row = text.closest(".qr-item")!.getBoundingClientRect();
      const view = text.closest(".qr-scroller")!.getBoundingClientRect();
      return text.checkVisibility({ visibilityProperty: true }) &&
        row.bottom > view.top &&
        row.top < view.bottom
        ? [text.textContent]
        : [];
    }),
  );
}

/** Draws a landscape, and sends it from the composer. */
export async function sendPicture(
  page: Page,
  width = 280,
  height = 130,
): Promise<void> {
  const url = await page.evaluate(
    (size) => {
      const canvas = Object.assign(document.createElement("canvas"), size);
      const pen = canvas.getContext("2d")!;
      pen.scale(size.width / 280, size.height / 130);
      for (const [colour, x, y, radius] of [
        ["#ffd9a8", 0, 0, 400],
        ["#ff9d5c", 200, 55, 26],
        ["#7fb685", 60, 230, 165],
        ["#426a5a", 240, 260, 165],
      ] as const) {
        pen.fillStyle = colour;
        pen.fill(
          new Path2D(`M${x - radius} ${y}a${radius} ${radius} 0 1 0 0 -0.01z`),
        );
      }
      return canvas.toDataURL();
    },
    { width, height },
  );
  const buffer = Buffer.from(url.split(",")[1]!, "base64");
  await page
    .locator(".qr-main input[type=file]")
    .setInputFiles({ name: "hills.png", mimeType: "image/png", buffer });
  await page.getByRole("button", { name: "Send", exact: true }).click();
}

/** Returns the serious and critical findings of axe-core. */
export async function violations(page: Page): Promise<string[]> {
  if (!(await page.evaluate(() => "axe" in window)))
    await page.evaluate(axe.source);
  const found = await page.evaluate<axe.Result[]>(
    `axe.run({ resultTypes: ["violations"], preload: false }).then((all) => all.violations)`,
  );
  return found
    .filter(({ impact }) => impact === "serious" || impact === "critical")
    .flatMap(({ id, nodes }) =>
      nodes.map((node) => `${id}: ${node.html} ${node.failureSummary}`),
    );
}

/** With SCREENSHOTS=DIR, saves the page at desktop and phone width, in light and dark. */
export async function photograph(page: Page, name: string): Promise<void> {
  const dir = process.env.SCREENSHOTS;
  // In Firefox, the style that a screenshot adds violates the demo's Content Security Policy.
  if (!dir || page.context().browser()?.browserType().name() === "firefox")
    return;
  const before = page.viewportSize()!;
  for (const [device, width, height] of [
    ["desk", 1280, 760],
    ["phone", 390, 760],
  ] as const) {
    await page.setViewportSize({ width, height });
    for (const colorScheme of ["dark", "light"] as const) {
      await page.emulateMedia({ colorScheme });
      await page.screenshot({
        path: path.join(dir, `${name}-${device}-${colorScheme}.png`),
        animations: "disabled",
      });
    }
  }
  await page.setViewportSize(before);
}

/**
 * Scrolls the list by `step` pixels in each frame, until it shows the message with sequence number `until`.
 * Returns the jumps: frames in which a message on screen has not moved by exactly what was scrolled.
 */
export function scrollUntil(
  page: Page,
  step: number,
  until: number,
): Promise<string[]> {
  return page.locator(".qr-scroller").evaluate(
    async (scroller, { step, until }) => {
      const frame = () => new Promise(requestAnimationFrame);
      const positions = () => {
        const view = scroller.getBoundingClientRect();
        const found = new Map<number, number>();
        for (const row of scroller.querySelectorAll<HTMLElement>(
          "[data-seq]",
        )) {
          const { bottom } = row.getBoundingClientRect();
          if (
            bottom > view.top &&
            bottom <= view.bottom + 1 &&
            row.checkVisibility({ visibilityProperty: true })
          )
            found.set(Number(row.dataset.seq), bottom);
        }
        return found;
      };
      // Resize observers run in the order of their creation, just before the paint. So this one sees what the user will.
      const painted = () =>
        new Promise<Map<number, number>>((resolve) => {
          const observer = new ResizeObserver(() => {
            observer.disconnect();
            resolve(positions());
          });
          observer.observe(scroller);
        });
      const jumps: string[] = [];
      await frame();
      for (
        let before = await painted();
        !before.has(until) && jumps.length < 5;
      ) {
        await new Promise((resolve) => setTimeout(resolve));
        const from = scroller.scrollTop;
        scroller.scrollTop += step;
        const scrolled = scroller.scrollTop - from;
        const after = await painted();
        const errors = [...after].flatMap(([seq, bottom]) =>
          before.has(seq)
            ? [Math.abs(before.get(seq)! - bottom - scrolled)]
            : [],
        );
        if (errors.length === 0 || Math.max(...errors) > 1.5)
          jumps.push(
            `near ${[...before.keys()][0]}, by ${errors.join() || "a screen"}`,
          );
        before = after;
      }
      return jumps;
    },
    { step, until },
  );
}
