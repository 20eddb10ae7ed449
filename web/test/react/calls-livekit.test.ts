// Calls in the demo, through a real LiveKit server, with Chromium's fake microphone and camera.
import { once } from "node:events";
import type { Browser, Page } from "playwright-core";
import { beforeAll, describe, expect, onTestFinished, test } from "vitest";
import { WebSocket } from "ws";
import { hasChromium, launchFull } from "../lib/browser.js";
import { Cluster } from "../lib/cluster.js";
import { LiveKit, liveKitProgram } from "../lib/livekit.js";
import { post } from "../lib/server-api.js";
import { photograph, reloadPage, shows, violations } from "./page.js";

declare global {
  interface Window {
    /** What the page has opened. */
    opened: { peers: RTCPeerConnection[]; tracks: MediaStreamTrack[] };
  }
}

function recordMedia(): void {
  const opened: Window["opened"] = (window.opened = { peers: [], tracks: [] });
  window.RTCPeerConnection = new Proxy(RTCPeerConnection, {
    construct(target, args) {
      const peer = Reflect.construct(target, args) as RTCPeerConnection;
      opened.peers.push(peer);
      return peer;
    },
  });
  const { mediaDevices } = navigator;
  const get = mediaDevices.getUserMedia.bind(mediaDevices);
  mediaDevices.getUserMedia = async (constraints) => {
    const stream = await get(constraints);
    opened.tracks.push(...stream.getTracks());
    return stream;
  };
}

const button = (page: Page, name: string) =>
  page.getByRole("button", { name, exact: true });
const status = (page: Page) => shows(page, ".qr-call-header [role=status]");

/** Polls the devices that are in use. */
const devices = (page: Page) =>
  expect.poll(() =>
    page.evaluate(() =>
      window.opened.tracks
        .flatMap((track) => (track.readyState === "live" ? [track.kind] : []))
        .sort(),
    ),
  );

/** Waits until the page has played more sound, which is not silence. */
async function hears(page: Page): Promise<void> {
  const energy = () =>
    page.evaluate(async () => {
      let sum = 0;
      for (const peer of window.opened.peers)
        if (peer.connectionState === "connected")
          (await peer.getStats()).forEach((one: RTCInboundRtpStreamStats) => {
            if (one.type === "inbound-rtp") sum += one.totalAudioEnergy ?? 0;
          });
      const playing = [...document.querySelectorAll("audio")].some(
        (audio) => audio.srcObject && !audio.paused && !audio.muted,
      );
      return playing ? sum : 0;
    });
  await expect.poll(energy).toBeGreaterThan((await energy()) + 0.001);
}

/** Waits until the other user's tile has shown more frames. */
async function sees(page: Page): Promise<void> {
  const frames = () =>
    page
      .locator(".qr-call-tile video")
      .evaluate(
        (video: HTMLVideoElement) =>
          video.getVideoPlaybackQuality().totalVideoFrames,
      );
  await expect.poll(frames).toBeGreaterThan((await frames()) + 2);
}

describe.runIf(hasChromium)("calls in the demo", () => {
  const cluster = Cluster.forTests({ args: ["--nodes=1"] });
  let browser: Browser;
  beforeAll(async () => {
    browser = await launchFull([
      "--use-fake-device-for-media-stream=fps=5",
      "--allow-loopback-in-peer-connection",
    ]);
    return () => browser.close();
  });

  async function open(
    user: string,
    conversation: string,
    permissions = ["microphone", "camera"],
  ): Promise<Page> {
    const page = await browser.newPage({ locale: "en-GB", permissions });
    const errors: Error[] = [];
    page.on("pageerror", (error) => errors.push(error));
    page.setDefaultTimeout(Number(process.env.WAIT ?? 60_000));
    onTestFinished(async () => {
      await page.close();
      expect(errors).toEqual([]);
    });
    await page.addInitScript(recordMedia);
    await page.addInitScript((user) => (sessionStorage.user = user), user);
    await page.goto(`${cluster.chat}#chat=${encodeURIComponent(conversation)}`);
    return page;
  }

  const api = async <T>(operation: string, request: object, user?: string) => {
    const { status, body } = await post<T>(cluster, operation, request, user);
    expect(status, JSON.stringify(body)).toBe(200);
    return body;
  };
  const pair = async (user: string, other: string) =>
    (await api<{ id: string }>("open_pair", { user: other }, user)).id;

  test("without a media server, a call says so and opens no device", async () => {
    const conversation = await pair("ann", "bob");
    const page = await open("ann", conversation);
    await button(page, "Video call").click();
    await page.getByText("no sound or video").waitFor();
    await status(page).toEqual(["Ringing…"]);
    expect(await page.evaluate(() => window.opened.tracks.length)).toBe(0);
  });

  if (!liveKitProgram) {
    console.warn(
      "The tests with LiveKit are skipped: put livekit-server on PATH, or set LIVEKIT_SERVER.",
    );
  }

  describe.runIf(liveKitProgram)("with LiveKit", () => {
    const liveKit = new LiveKit();
    beforeAll(async () => {
      await liveKit.start();
      await cluster.admin("PATCH", "app", { settings: liveKit.settings });
      return () => liveKit.kill();
    });

    test("sound and video arrive, also after a reload and a restart of the server, and hanging up releases the devices", async () => {
      const conversation = await pair("tom", "jerry");
      const both = await Promise.all([
        open("tom", conversation),
        open("jerry", conversation),
      ]);
      const [tom, jerry] = both;
      await button(tom, "Video call").click();
      await button(jerry, "Accept").click();
      await Promise.all(both.flatMap((page) => [hears(page), sees(page)]));
      await status(tom).toEqual(["In call"]);
      await photograph(tom, "calls-video");

      for (const page of both) await button(page, "Camera").click();
      await devices(tom).toEqual(["audio"]);
      await jerry.locator(".qr-call-tile .qr-avatar").waitFor();
      await button(jerry, "Microphone").click();
      await tom.getByRole("img", { name: "Microphone off" }).waitFor();
      expect(await violations(tom)).toEqual([]);

      await reloadPage(jerry);
      await button(jerry, "Minimise the call").click();
      await hears(jerry);
      await devices(jerry).toEqual([]);
      await button(jerry, "Microphone").click();
      await hears(tom);

      await liveKit.kill();
      await status(tom).toEqual(["Reconnecting…"]);
      await liveKit.start();
      for (const page of both) await status(page).toEqual(["In call"]);
      await Promise.all(both.map(hears));

      await button(tom, "Hang up").click();
      await status(jerry).toEqual(["Call ended"]);
      for (const page of both) {
        await devices(page).toEqual([]);
        await expect
          .poll(() =>
            page.evaluate(() => [
              document.querySelectorAll("audio").length,
              window.opened.peers.some((p) => p.signalingState !== "closed"),
            ]),
          )
          .toEqual([0, false]);
      }
    });

    test("a denied camera is explained, a muted member only listens, and a removed one leaves", async () => {
      const { id: conversation } = await api<{ id: string }>(
        "create_conversation",
        { members: ["di"], preset: "PRESET_WORK" },
        "cy",
      );
      await api("mute", { conversation, users: ["di"] });
      const [cy, di] = await Promise.all([
        open("cy", conversation, ["microphone"]),
        open("di", conversation),
      ]);
      await button(cy, "Start a call").click();
      await button(cy, "Video call").click();
      await cy.getByText("Camera: not allowed").waitFor();
      const { calls } = await api<{ calls: { id: string }[] }>("list_calls", {
        conversation,
      });
      const room = calls[0]!.id;
      await button(di, "Accept").click();
      await di.getByText("you can only listen").waitFor();
      await hears(di);
      await devices(di).toEqual([]);
      await photograph(cy, "calls-denied");
      await cy.context().grantPermissions(["microphone", "camera"]);
      await button(cy, "Camera").click();
      await sees(di);
      await status(cy).toEqual(["In call"]);

      const { url, token } = await api<{ url: string; token: string }>(
        "get_call_token",
        { conversation, call_id: room },
        "di",
      );
      await liveKit.api("RemoveParticipant", { room, identity: "di" });
      await status(di).toEqual(["You can no longer take part in this call"]);
      await di.locator("audio").waitFor({ state: "detached" });
      // A muted member cannot say that they have left, so the other waits for them.
      await status(cy).toEqual(["Reconnecting…"]);
      // As the guide warns, LiveKit still takes the user's token.
      const again = new WebSocket(`${url}/rtc?access_token=${token}`);
      await once(again, "open");
      await expect
        .poll(() => liveKit.api("GetParticipant", { room, identity: "di" }))
        .toMatchObject({ identity: "di", permission: { can_publish: false } });
      again.close();
    });
  });
});
