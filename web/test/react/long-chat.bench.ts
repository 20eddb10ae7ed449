// "npm run bench": a chat with 50,000 messages, all of which the page loads by scrolling.
import { expect, test } from "vitest";
import { onScreen, scrollUntil } from "./page.js";
import { Stage, fill, nth } from "./stage.js";

const total = 50_000;
const samples = 100;
const stage = new Stage("production");

test("50,000 messages scroll without jumps, and a new one costs under 16 ms", async () => {
  const [ann, bob] = await stage.group();
  await fill(bob, 1, total);
  await ann.markRead(BigInt(total));
  const page = await stage.show(ann);
  await onScreen(page).toContain(nth(total));

  const devtools = await page.context().newCDPSession(page);
  await devtools.send("Performance.enable", { timeDomain: "threadTicks" });
  const metric = async (name: string) =>
    (await devtools.send("Performance.getMetrics")).metrics.find(
      (one) => one.name === name,
    )!.value;
  let last = total;
  /** Measures all CPU time of the page's main thread: decoding, React, layout, paint, the store and receipts. */
  async function measure(label: string): Promise<void> {
    const millis: number[] = [];
    for (let before = await metric("ThreadTime"); millis.length < samples;) {
      await fill(bob, ++last, last);
      await new Promise((resolve) => setTimeout(resolve, 150));
      const after = await metric("ThreadTime");
      millis.push(1000 * (after - before));
      before = after;
    }
    await onScreen(page).toContain(nth(last));
    millis.sort((a, b) => a - b);
    const mean = millis.reduce((a, b) => a + b) / samples;
    const heap = (await metric("JSHeapUsedSize")) / 1e6;
    console.log(
      `${label}: mean ${mean.toFixed(1)} ms, p95 ${millis[0.95 * samples]!.toFixed(1)} ms, heap ${heap.toFixed(0)} MB`,
    );
    expect.soft(mean).toBeLessThan(16);
  }
  await measure("the whole messenger, newest page loaded");

  await stage.show(ann, { pageSize: 500 });
  await page.locator("nav").waitFor({ state: "detached" });
  await onScreen(page).toContain(nth(last));
  const scroller = page.locator(".qr-scroller");
  // Frame by frame, all of it would take ten minutes. So this drags the scrollbar between stretches that each load a page.
  for (const stop of [49_000, 25_000, 1_500, 1]) {
    const reached = await scroller.evaluate(async (element, stop) => {
      for (;;) {
        element.scrollTop = 0;
        await new Promise((resolve) => setTimeout(resolve, 50));
        const seq = Number(
          element.querySelector<HTMLElement>("[data-seq]")?.dataset.seq,
        );
        if (seq <= stop) return seq;
      }
    }, stop);
    await onScreen(page).not.toEqual([]);
    expect
      .soft(await scrollUntil(page, -300, Math.max(reached - 550, 1)))
      .toEqual([]);
  }
  await scroller.press("End");
  await onScreen(page).toContain(nth(last));
  expect(
    await scroller.evaluate((element) => element.scrollHeight),
  ).toBeGreaterThan(total * 40);
  await measure("the message list, all messages loaded");
});
