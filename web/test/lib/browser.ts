import { existsSync } from "node:fs";
import { chromium, firefox, type Browser } from "playwright-core";

const chromiumPath = process.env.CHROMIUM ?? "/usr/bin/chromium";

export const hasChromium = existsSync(chromiumPath);

/** Starts the system's Chromium. It prefers the headless shell, which has the same engine and draws no window around a page. */
export function launch(flags: string[] = []): Promise<Browser> {
  const shell = `${chromiumPath}-headless-shell`;
  return start(existsSync(shell) ? shell : chromiumPath, flags);
}

/** Starts the whole Chromium, for notifications and permissions, which the headless shell lacks. */
export function launchFull(flags: string[] = []): Promise<Browser> {
  return start(chromiumPath, flags);
}

/** Whatever Chromium does by itself, it finds no other machine. */
function start(program: string, flags: string[]): Promise<Browser> {
  return chromium.launch({
    executablePath: `${import.meta.dirname}/chromium.sh`,
    env: { ...process.env, CHROMIUM: program },
    timeout: 120_000,
    args: [
      "--disable-gpu",
      "--no-proxy-server",
      "--host-resolver-rules=MAP * ~NOTFOUND, EXCLUDE 127.0.0.1",
      ...flags,
    ],
  });
}

const firefoxPath = [
  process.env.FIREFOX,
  "/usr/bin/firefox-esr",
  "/usr/bin/firefox",
].find((file) => file && existsSync(file));

/**
 * Starts the system's Firefox, over WebDriver BiDi. It resolves no names, and has a fake microphone and camera.
 * Playwright 1.66 sends a command that Firefox ESR 153 lacks, so package.json pins an older one.
 */
export function launchFirefox(): Promise<Browser> {
  if (!firefoxPath)
    throw new Error("Firefox is missing: install firefox-esr, or set FIREFOX");
  return firefox.launch({
    channel: "moz-firefox",
    executablePath: `${import.meta.dirname}/firefox.sh`,
    env: { ...process.env, FIREFOX: firefoxPath },
    timeout: 120_000,
    firefoxUserPrefs: {
      "network.dns.disabled": true,
      "network.proxy.type": 0,
      // Without a sound card, playback ends with a decoding error.
      "media.cubeb.force_mock_context": true,
      "media.navigator.streams.fake": true,
      "media.navigator.permission.disabled": true,
      // Spare processes, preloaded pages and the window's animations cost CPU, and no test uses them.
      "dom.ipc.processPrelaunch.enabled": false,
      "browser.newtab.preload": false,
      "browser.newtabpage.enabled": false,
      "browser.pagethumbnails.capturing_disabled": true,
      "browser.translations.enable": false,
      "ui.prefersReducedMotion": 1,
      "ui.caretBlinkTime": 0,
      // Each frame is drawn in software.
      "layout.frame_rate": 20,
    },
  });
}

/** The browsers in which the main paths run. Each has a fake microphone and camera. */
export const browsers = {
  Chromium: {
    enabled: hasChromium,
    launch: () =>
      launch([
        "--use-fake-device-for-media-stream",
        "--use-fake-ui-for-media-stream",
      ]),
  },
  // "make firefox" runs the suites whose names end with "in Firefox". They fail if it is missing.
  Firefox: { enabled: process.env.WITH_FIREFOX === "1", launch: launchFirefox },
};

export type BrowserName = keyof typeof browsers;
