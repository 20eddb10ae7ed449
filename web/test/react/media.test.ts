import { readFileSync } from "node:fs";
import { textOf, type Conversation } from "@quorate/client";
import { describe, expect, onTestFinished, test } from "vitest";
import { hasChromium } from "../lib/browser.js";
import { place, sample, withPosition } from "../lib/photos.js";
import {
  contentOf,
  drawPicture,
  filesOf,
  look,
  messagesOf,
  pick,
  transfer,
  warns,
  type Picked,
} from "./media-page.js";
import { photograph, pictures, reloadPage, shows, violations } from "./page.js";
import { Stage, fill } from "./stage.js";

const located = (file: Picked, orientation?: number): Picked => ({
  ...file,
  buffer: withPosition(file.buffer, orientation),
});

const sampled = (name: string): Picked => ({
  name,
  mimeType: `image/${name.split(".")[1]}`,
  buffer: sample(name),
});

const notes: Picked = {
  name: "notes.txt",
  mimeType: "text/plain",
  buffer: Buffer.from("milk"),
};

/** A minute of silence, as 8-bit WAV at 8 kHz. */
function silence(): Picked {
  const buffer = Buffer.alloc(44 + 480_000, 128);
  buffer.write("RIFF    WAVEfmt ");
  buffer.write("data", 36);
  const fields = [16, 0x10001, 8000, 8000, 0x80001];
  fields.forEach((value, i) => buffer.writeUInt32LE(value, 16 + 4 * i));
  buffer.writeUInt32LE(buffer.length - 8, 4);
  buffer.writeUInt32LE(buffer.length - 44, 40);
  return { name: "voice.wav", mimeType: "audio/wav", buffer };
}

async function sendFiles(to: Conversation, caption: string, files: Picked[]) {
  const elements = [];
  for (const { name, mimeType: type, buffer } of files)
    elements.push(
      await to.upload(new File([new Uint8Array(buffer)], name, { type })),
    );
  if (caption)
    elements.push({ what: { case: "text" as const, value: caption } });
  return to.send({ elements });
}

describe.runIf(hasChromium)("photos, files and voice messages", () => {
  const stage = new Stage("development");
  const button = (name: string) =>
    stage.page.getByRole("button", { name, exact: true });
  const input = () => stage.page.locator(".qr-main textarea");
  const tray = () => stage.page.getByRole("list", { name: "Attachments" });
  const attached = () =>
    expect.poll(() =>
      tray()
        .getByRole("button", { name: /^Remove/ })
        .evaluateAll((all) => all.map((one) => one.ariaLabel!.slice(7))),
    );
  const open = (hasText: string) =>
    stage.page.locator(".qr-chat-row", { hasText }).press("Enter");
  const setOffline = (offline: boolean) =>
    stage.page.evaluate((offline) => window.setOffline(offline), offline);
  const draw = (name: string, width = 60, height = 40) =>
    drawPicture(stage.page, name, width, height);

  test("fault 4: photos lose their position, and are scaled unless the user sends the original", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const large = located(await draw("24mp.jpg", 6000, 4000), 6);
    const small = located(await draw("small.jpg"), 6);
    const animation = sampled("animated-lossy.webp");
    await pick(
      page,
      large,
      small,
      located(await draw("logo.png", 3000, 1500)),
      located(await draw("logo.webp")),
      located(animation),
      sampled("151x101.avif"),
    );
    await button("Send").click();
    const files = filesOf((await messagesOf(bob, 1))[0]!);
    const contents = await Promise.all(files.map((f) => contentOf(bob, f)));
    for (const content of contents) {
      expect(content.includes(place)).toBe(false);
      expect(content.includes("GPSLatitude")).toBe(false);
    }
    expect(
      await Promise.all(contents.slice(0, 4).map((one) => look(page, one))),
    ).toEqual([
      "1707x2560 BRWG",
      "40x60 BRWG",
      expect.stringMatching(/^(2880x1440|3000x1500) RGB-$/),
      "60x40 RGB-",
    ]);
    expect(contents[4]).toEqual(animation.buffer);
    expect(files[5]).toMatchObject({ name: "151x101.jpg", width: 151 });

    await pick(page, small);
    const original = page.getByLabel("Send original photos");
    await original.check();
    await button("Send").click();
    const [unchanged] = filesOf((await messagesOf(bob, 2))[1]!);
    const full = await contentOf(bob, unchanged!);
    expect([full.length, full.includes(place), await look(page, full)]).toEqual(
      [small.buffer.length, false, "40x60 BRWG"],
    );
    await pick(page, small);
    expect(await original.isChecked()).toBe(false);
  });

  test("fault 4: each of the eight orientations is kept", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const turns = [1, 2, 3, 4, 5, 6, 7, 8];
    const jpeg = await draw("a.jpg");
    const png = await drawPicture(page, "a.png", 60, 40, true);
    await pick(page, ...turns.map((turn) => located(png, turn)));
    await button("Send").click();
    const files = filesOf((await messagesOf(bob, 1))[0]!);
    for (const [i, turn] of turns.entries())
      expect(await look(page, await contentOf(bob, files[i]!))).toBe(
        await look(page, withPosition(jpeg.buffer, turn)),
      );
  });

  test("fault 4: a photo that cannot be stripped waits for an answer, and a video has a notice", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const heic = sampled("151x101.heic");
    await pick(page, { ...notes, name: "trip.mp4", mimeType: "video/mp4" });
    await page.getByText("Videos are sent unchanged").waitFor();
    await button("Remove trip.mp4").click();

    await pick(page, heic, { ...heic, name: "second.heic" }, notes);
    await input().fill("From the trip");
    await input().press("Enter");
    await shows(page, ".qr-tray [role=alert] span").toEqual([
      expect.stringMatching(/^151x101.heic may show where it was taken/),
      expect.stringMatching(/^second.heic/),
    ]);
    await page.getByText("Not sent yet: From the trip").waitFor();
    expect(await violations(page)).toEqual([]);
    await photograph(page, "media-question");
    await button("Send it anyway").first().click();
    expect(await page.locator(".qr-message").count()).toBe(0);
    await button("Remove").click();
    const [message] = await messagesOf(bob, 1);
    expect(textOf(message!)).toBe("From the trip");
    expect(filesOf(message!).map(({ name }) => name)).toEqual([
      "151x101.heic",
      "notes.txt",
    ]);
  });

  test("30 photos are decoded one at a time, and arrive in order as three albums", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const decoded = await page.evaluateHandle(() => {
      const decode = createImageBitmap;
      const all: { width: number }[] = [];
      const count = {
        most: 0,
        restore: () => void (window.createImageBitmap = decode),
      };
      window.createImageBitmap = async (source: ImageBitmapSource) => {
        const index = all.push({ width: 1 }) - 1;
        // A closed bitmap has no width.
        const live = all.filter(({ width }) => width > 0).length;
        count.most = Math.max(count.most, live);
        return (all[index] = await decode(source));
      };
      return count;
    });
    onTestFinished(() => decoded.evaluate((count) => count.restore()));
    const photo = await draw("a.jpg");
    const names = Array.from({ length: 30 }, (_, i) => `${i}.jpg`);
    await pick(page, ...names.map((name) => ({ ...photo, name })));
    await input().fill("Holiday");
    await input().press("Enter");
    const messages = await messagesOf(bob, 3);
    expect(messages.map(textOf)).toEqual(["Holiday", undefined, undefined]);
    expect(messages.flatMap(filesOf).map(({ name }) => name)).toEqual(names);
    expect(await decoded.evaluate(({ most }) => most)).toBe(1);
  });

  test("fault 10: files are dropped anywhere, previewed, and sent with the caption and the reply as one album", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await bob.send("Any photos?");
    const page = await stage.show(ann);
    const [a, b, c] = [
      await draw("a.jpg", 400, 300),
      await draw("image.png", 300, 400),
      await draw("c.jpg", 400, 200),
    ];
    expect(await transfer(page, ".qr-sidebar", "dragover", a)).toBe(true);
    expect(await transfer(page, ".qr-sidebar", "drop", notes)).toBe(true);
    await transfer(page, ".qr-scroller", "dragover", a);
    const overlay = page.locator("[data-qr-drop]");
    await overlay.waitFor();
    await photograph(page, "media-drop");
    expect(await transfer(page, ".qr-scroller", "drop", a)).toBe(true);
    expect(await overlay.count()).toBe(0);
    await transfer(page, ".qr-main textarea", "paste", b);
    await pick(page, c, notes);
    await attached().toEqual(["a.jpg", "image.png", "c.jpg", "notes.txt"]);
    await expect
      .poll(() =>
        tray()
          .locator("img")
          .evaluateAll((all: HTMLImageElement[]) =>
            all.map((img) => img.naturalWidth),
          ),
      )
      .toEqual([160, 160, 160]);
    await page.locator('[data-seq="1"] .qr-meta button').click();
    await button("Reply").click();
    await input().fill("Here they are");
    expect(await violations(page)).toEqual([]);
    await photograph(page, "media-tray");
    await button("Remove notes.txt").click();
    await page.keyboard.press("Enter");

    const [, message] = await messagesOf(bob, 2);
    expect([textOf(message!), message!.reply?.id]).toEqual([
      "Here they are",
      id,
    ]);
    expect(filesOf(message!)).toHaveLength(3);
    await attached().toEqual([]);
    expect(await input().inputValue()).toBe("");
    await expect
      .poll(() =>
        page.locator('[data-seq="2"] img').evaluateAll((all) => {
          const boxes = all.map((img) => img.getBoundingClientRect());
          return [boxes.length, new Set(boxes.map(({ top }) => top)).size];
        }),
      )
      .toEqual([3, 1]);
    await sendFiles(bob, "", [a, b, c, a, b]);
    await page.locator('[data-seq="3"] img').nth(4).waitFor();
    expect(await violations(page)).toEqual([]);
    await photograph(page, "media-album");
  });

  test("fault 10: a file that is dropped on a thread goes to the thread", async () => {
    const [ann, bob] = await stage.group();
    const { id } = await bob.send("Lists");
    await bob.send({ body: Buffer.from("Yours?"), thread: id });
    const page = await stage.show(ann);
    await page.getByRole("button", { name: /^1 reply/ }).click();
    await page.locator(".qr-panel textarea").waitFor();
    await transfer(page, ".qr-thread-root", "drop", notes);
    await attached().toEqual(["notes.txt"]);
    await page.keyboard.press("Enter");
    expect((await messagesOf(bob, 3))[2]!.thread).toBe(id);
  });

  test("fault 6: attached files survive a switch of chats, a reload and a lost connection", async () => {
    const [ann, bob] = await stage.group();
    await ann.client.call("createConversation", { name: "Other" });
    const page = await stage.show(ann);
    const photo = located(await draw("image.png"));
    await transfer(page, ".qr-main textarea", "paste", photo, notes);
    await open("Other");
    await attached().toEqual([]);
    await open("Tea");
    await attached().toEqual(["image.png", "notes.txt"]);

    onTestFinished(() => setOffline(false));
    await setOffline(true);
    await expect.poll(() => warns(page)).toBe(false);
    await reloadPage(page);
    await stage.show(ann);
    await tray().getByRole("img", { name: "image.png" }).waitFor();
    await button("Send").click();
    await page.locator(".qr-unsent img").waitFor();
    await expect.poll(() => warns(page)).toBe(false);
    await reloadPage(page);
    await setOffline(false);
    await stage.show(ann);
    const files = filesOf((await messagesOf(bob, 1))[0]!);
    const [picture, list] = await Promise.all(
      files.map((file) => contentOf(bob, file)),
    );
    expect(await look(page, picture!)).toBe("60x40 RGB-");
    expect(picture!.includes(place)).toBe(false);
    expect(list).toEqual(notes.buffer);
    await attached().toEqual([]);
  });

  test("fault 6: without a store, the page warns before it loses an attached file", async () => {
    const page = await stage.show((await stage.group())[0], { database: "" });
    await pick(page, notes);
    await attached().toEqual(["notes.txt"]);
    expect(await warns(page)).toBe(true);
    await button("Remove notes.txt").click();
    expect(await warns(page)).toBe(false);
  });

  test("fault 6: a recording survives a switch of chats and a reload, and can be heard before it is sent", async () => {
    const [ann, bob] = await stage.group();
    await ann.client.call("createConversation", { name: "Other" });
    const page = await stage.show(ann);
    const record = async () => {
      await button("Record a voice message").click();
      await shows(page, "[role=timer]").toEqual([
        expect.not.stringMatching(/0:0[01]/),
      ]);
      await expect.poll(() => warns(page)).toBe(false);
    };
    await record();
    await open("Other");
    await open("Tea");
    await attached().toEqual(["Voice message"]);
    await record();
    await photograph(page, "media-recording");
    await reloadPage(page);
    await stage.show(ann);
    await attached().toEqual(["Voice message", "Voice message"]);
    // The recording lasts about two seconds, and its end would move the slider back before a slow poll reads it.
    await page.evaluate(() => {
      const { prototype } = HTMLMediaElement;
      const play = Reflect.get(prototype, "play");
      prototype.play = function () {
        prototype.play = play;
        this.addEventListener(
          "ended",
          (end) => end.stopImmediatePropagation(),
          true,
        );
        return play.call(this);
      };
    });
    await button("Play").last().click();
    await expect
      .poll(async () => +(await page.getByRole("slider").last().inputValue()))
      .toBeGreaterThan(0);
    expect(await violations(page)).toEqual([]);

    await button("Record a voice message").click();
    await shows(page, "[role=timer]").toEqual([
      expect.not.stringMatching(/0:00/),
    ]);
    await button("Discard").click();
    await record();
    await button("Send").click();
    const files = filesOf((await messagesOf(bob, 1))[0]!);
    expect(files.map(({ seconds }) => seconds > 0.4)).toEqual([
      true,
      true,
      true,
    ]);
  });

  test("fault 16: a voice message plays on without its row, and only one plays at a time", async () => {
    const [ann, bob] = await stage.group();
    await ann.client.call("createConversation", { name: "Other" });
    await sendFiles(bob, "", [silence()]);
    await sendFiles(bob, "", [silence()]);
    const page = await stage.show(ann);
    const row = (seq: number) => page.locator(`[data-seq="${seq}"]`);
    const position = async (seq: number) =>
      Number(await row(seq).getByRole("slider").inputValue());
    await row(1).getByRole("button", { name: "Play" }).click();
    await expect.poll(() => position(1)).toBeGreaterThan(0);
    await row(2).getByRole("button", { name: "Play" }).click();
    await row(1).getByRole("button", { name: "Play" }).waitFor();
    const paused = await position(1);

    await fill(ann, 1, 45);
    await row(47).locator(".qr-meta button").click();
    await row(2).waitFor({ state: "detached" });
    const bar = page.getByRole("group", { name: "Now playing" });
    const advances = async () => {
      const before = await bar.textContent();
      await expect.poll(() => bar.textContent()).not.toBe(before);
    };
    await advances();
    expect(await violations(page)).toEqual([]);
    await photograph(page, "media-playing");
    await open("Other");
    await advances();

    await open("Tea");
    await expect
      .poll(async () => {
        await page.locator(".qr-scroller").evaluate((list) => {
          list.dispatchEvent(new WheelEvent("wheel", { deltaY: -1 }));
          list.scrollTop = 0;
        });
        return bar.count();
      })
      .toBe(0);
    await row(2).getByRole("button", { name: "Pause" }).click();
    expect(await position(2)).toBeGreaterThan(1);
    expect(await position(1)).toBe(paused);
  });

  const gallery = () => stage.page.getByRole("dialog", { name: "Photos" });
  const current = () => stage.page.locator(".yarl__slide_current img");
  const showing = (name: string) =>
    expect
      .poll(() =>
        current().evaluateAll((all: HTMLImageElement[]) =>
          all.map((img) => img.naturalWidth > 0 && img.alt),
        ),
      )
      .toEqual([name]);

  test("a message that arrives under the gallery stays unread", async () => {
    const [ann, bob] = await stage.group();
    await sendFiles(ann, "", [await draw("a.jpg", 400, 300)]);
    const page = await stage.show(ann);
    await button("a.jpg").click();
    await showing("a.jpg");
    await bob.send("Psst");
    const unread = async () =>
      (await ann.client.call("listChats", {})).chats[0]!.unread;
    await shows(page, ".qr-badge").toEqual(["1"]);
    expect(await unread()).toBe(1n);
    await page.keyboard.press("Escape");
    await expect.poll(unread).toBe(0n);
  });

  test("faults 10 and 14: the gallery browses the chat's photos, zooms and downloads, and Back closes only it", async () => {
    const [ann] = await stage.group();
    const photo = await draw("a.jpg", 1600, 1200);
    const named = (name: string) => ({ ...photo, name });
    await sendFiles(ann, "", [named("old.jpg")]);
    await fill(ann, 1, 60);
    await sendFiles(ann, "At the lake", [named("a.jpg"), named("b.jpg")]);
    const last = await sendFiles(ann, "", [named("new.jpg")]);
    const page = await stage.show(ann);
    await button("b.jpg").click();
    await showing("b.jpg");
    await gallery().getByText("At the lake").waitFor();
    expect(await violations(page)).toEqual([]);
    await photograph(page, "media-gallery");

    const width = async () => (await current().boundingBox())!.width;
    const fitted = await width();
    await button("Zoom in").click();
    await expect.poll(width).toBeGreaterThan(1.9 * fitted);
    await button("Previous photo").click();
    await showing("a.jpg");
    await button("Previous photo").click();
    await showing("old.jpg");
    const downloading = page.waitForEvent("download");
    await button("Download").click();
    const download = await downloading;
    expect(download.suggestedFilename()).toBe("old.jpg");
    expect(readFileSync(await download.path())).toEqual(photo.buffer);
    await page.mouse.move(800, 300);
    await page.mouse.down();
    await page.mouse.move(200, 300, { steps: 5 });
    await page.mouse.up();
    await showing("a.jpg");
    await page.keyboard.press("ArrowRight");
    await showing("b.jpg");

    await page.evaluate(() => history.back());
    await gallery().waitFor({ state: "detached" });
    await button("new.jpg").click();
    await showing("new.jpg");
    await page.keyboard.press("Escape");
    await gallery().waitFor({ state: "detached" });
    await page.keyboard.press("Enter"); // the photo has the focus again
    await showing("new.jpg");
    await ann.recall(last.id);
    await gallery().waitFor({ state: "detached" });
    expect(await input().isVisible()).toBe(true);
  });

  test("the gallery closes for a recall from before its subscription", async () => {
    const [ann] = await stage.group();
    const { id } = await sendFiles(ann, "", [await draw("a.jpg")]);
    await pictures(await stage.show(ann)).toEqual([60]);
    onTestFinished(() => setOffline(false));
    await setOffline(true);
    await button("a.jpg").click();
    await gallery().waitFor();
    await ann.recall(id);
    await setOffline(false);
    await gallery().waitFor({ state: "detached" });
  });

  test("the gallery finds the next photo behind many newer ones", async () => {
    const [ann] = await stage.group();
    const photo = await draw("first.jpg");
    await sendFiles(ann, "", [photo]);
    await sendFiles(ann, "", [{ ...photo, name: "second.jpg" }]);
    const page = await stage.show(ann);
    const image = { case: "image", value: { url: "https://a.test/" } } as const;
    await button("first.jpg").focus();
    await Promise.all(
      Array.from({ length: 55 }, () =>
        ann.send({ elements: [{ what: image }] }),
      ),
    );
    await page.keyboard.press("Enter");
    await showing("first.jpg");
    await button("Next photo").click();
    await showing("second.jpg");
  });

  test("fault 10: a long screenshot keeps its size, and is read at the width of a phone", async () => {
    const [ann, bob] = await stage.group();
    const page = await stage.show(ann);
    const size = page.viewportSize()!;
    onTestFinished(() => page.setViewportSize(size));
    await page.setViewportSize({ width: 390, height: 760 });
    await pick(page, await drawPicture(page, "page.png", 1080, 9000, true));
    await button("Send").click();
    const [sent] = filesOf((await messagesOf(bob, 1))[0]!);
    expect(sent).toMatchObject({ width: 1080, height: 9000 });
    await button(sent!.name).click();
    await showing(sent!.name);
    const box = async () => (await current().boundingBox())!;
    expect((await box()).width).toBeGreaterThan(370);
    expect((await box()).y).toBeGreaterThanOrEqual(0);
    expect(await violations(page)).toEqual([]);
    await photograph(page, "media-long");
    await page.mouse.move(200, 300);
    await page.mouse.wheel(0, 5000);
    await expect
      .poll(async () => (await box()).y + (await box()).height)
      .toBeLessThan(760);
    await button("Close").click();
    await gallery().waitFor({ state: "detached" });
  });
});
