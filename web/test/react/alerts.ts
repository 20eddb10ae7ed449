// What a test of sounds and desktop notifications needs from a page.
import type { Page } from "playwright-core";

/** Records notifications and counts the notes of sounds. The headless shell has neither. */
export function fakeAlerts(page: Page) {
  return page.evaluateHandle(() => {
    const alerts = { shown: [] as string[], notes: 0, click() {} };
    class Fake {
      static permission = "granted";
      static requestPermission = () => Promise.resolve("granted");
      onclick = () => {};
      close() {}
      constructor(title: string, { body }: NotificationOptions) {
        alerts.shown.push(`${title}/${body}`);
        alerts.click = () => this.onclick();
      }
    }
    Object.assign(window, { Notification: Fake });
    OscillatorNode.prototype.start = () => void alerts.notes++;
    return alerts;
  });
}

/** Gives the window the focus, or takes it. Playwright keeps every page focused. */
export const setFocused = (page: Page, focused: boolean) =>
  page.evaluate((focused) => {
    document.hasFocus = () => focused;
    dispatchEvent(new Event(focused ? "focus" : "blur"));
  }, focused);
