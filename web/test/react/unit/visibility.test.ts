import type { Message } from "@quorate/client";
import { afterEach, expect, test, vi } from "vitest";
import { VisibilityTracker } from "../../../react/src/message-list/visibility.js";

afterEach(() => {
  vi.useRealTimers();
  vi.unstubAllGlobals();
});

test.each(["a second", "hiding", "closing"])(
  "messages that were seen in quick succession are reported together after %s",
  (end) => {
    vi.useFakeTimers();
    vi.stubGlobal("document", new EventTarget());
    vi.stubGlobal("getComputedStyle", () => ({ visibility: "visible" }));
    vi.stubGlobal(
      "IntersectionObserver",
      class {
        constructor(private readonly notify: (entries: object[]) => void) {}
        observe(target: Element) {
          this.notify([{ target, intersectionRatio: 1 }]);
        }
        unobserve() {}
        disconnect() {}
      },
    );
    const reports: string[][] = [];
    const tracker = new VisibilityTracker((seen) =>
      reports.push(seen.map(({ id }) => id)),
    );
    for (const id of ["a", "b", "c"]) {
      tracker.observe({} as Element, () => ({ id }) as Message);
      vi.advanceTimersByTime(400);
    }
    expect(reports).toEqual([["a"]]);
    if (end === "closing") tracker.close();
    else if (end === "hiding")
      Object.assign(document, { hidden: true }).dispatchEvent(
        new Event("visibilitychange"),
      );
    else vi.advanceTimersByTime(200);
    expect(reports).toEqual([["a"], ["b", "c"]]);
    vi.runAllTimers();
    expect(reports).toHaveLength(2);
  },
);
