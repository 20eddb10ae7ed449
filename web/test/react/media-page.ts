// What the tests of photos and voice messages do with a page.
import type { Conversation, Media, Message } from "@quorate/client";
import type { Page } from "playwright-core";
import { expect } from "vitest";

export interface Picked {
  name: string;
  mimeType: string;
  buffer: Buffer;
}

/** Draws a picture whose quarters are red, green, blue and, in a JPEG or if it is `opaque`, white. A large one has lines of text. */
export async function drawPicture(
  page: Page,
  name: string,
  width: number,
  height: number,
  opaque = name.endsWith(".jpg"),
): Promise<Picked> {
  const mimeType = `image/${name.split(".")[1]!.replace("jpg", "jpeg")}`;
  const url = await page.evaluate(
    ({ width, height, mimeType, opaque }) => {
      const canvas = document.createElement("canvas");
      const pen = Object.assign(canvas, { width, height }).getContext("2d")!;
      const [w, h] = [width / 2, height / 2];
      ["#e33", "#3b3", "#33e", opaque ? "#fff" : "#0000"].forEach((fill, i) => {
        pen.fillStyle = fill;
        pen.fillRect((i % 2) * w, (i >> 1) * h, w, h);
      });
      pen.fillStyle = "#000";
      pen.font = "40px sans-serif";
      for (let y = 60; width > 500 && y < height; y += 70)
        pen.fillText(`Line ${(y + 10) / 70} of the page`, 20, y, w / 2 - 40);
      return canvas.toDataURL(mimeType, 0.98);
    },
    { width, height, mimeType, opaque },
  );
  return { name, mimeType, buffer: Buffer.from(url.split(",")[1]!, "base64") };
}

/** Decodes a picture as the browser shows it. Returns its size and the colours of its quarters, with "-" for a transparent one. */
export function look(page: Page, file: Buffer): Promise<string> {
  return page.evaluate(async (base64) => {
    const bytes = Uint8Array.from(atob(base64), (c) => c.charCodeAt(0));
    const bitmap = await createImageBitmap(new Blob([bytes]));
    const pen = new OffscreenCanvas(40, 40).getContext("2d")!;
    pen.drawImage(bitmap, 0, 0, 40, 40);
    const colours = [0, 1, 2, 3].map((i) => {
      const [r, g, b, alpha] = pen.getImageData(
        10 + (i % 2) * 20,
        10 + (i >> 1) * 20,
        1,
        1,
      ).data;
      const strong = [..."RGB"].filter((_, k) => [r, g, b][k]! > 128);
      return alpha === 0 ? "-" : strong.length === 3 ? "W" : strong.join("");
    });
    return `${bitmap.width}x${bitmap.height} ${colours.join("")}`;
  }, file.toString("base64"));
}

/** Chooses files in the composer's picker. */
export const pick = (page: Page, ...files: Picked[]) =>
  page.locator(".qr-main input[type=file]").setInputFiles(files);

/** Drags files onto an element, or pastes them into it. Returns whether the page has kept the browser from opening them. */
export function transfer(
  page: Page,
  selector: string,
  type: "dragover" | "drop" | "paste",
  ...files: Picked[]
): Promise<boolean> {
  return page.locator(selector).evaluate(
    (target, { type, files }) => {
      const data = new DataTransfer();
      for (const { name, mimeType, bytes } of files)
        data.items.add(
          new File([Uint8Array.from(bytes)], name, { type: mimeType }),
        );
      const init = { bubbles: true, cancelable: true };
      return !target.dispatchEvent(
        // Firefox ignores the `clipboardData` of a ClipboardEvent's constructor.
        type === "paste"
          ? Object.assign(new Event(type, init), { clipboardData: data })
          : new DragEvent(type, { ...init, dataTransfer: data }),
      );
    },
    {
      type,
      files: files.map(({ buffer, ...one }) => ({
        ...one,
        bytes: [...buffer],
      })),
    },
  );
}

/** Waits until a conversation has this many messages, and returns them oldest first. */
export async function messagesOf(
  talk: Conversation,
  count: number,
): Promise<Message[]> {
  const read = async () =>
    (await talk.history({ atLeastOffset: 0n, oldestFirst: true })).messages;
  await expect.poll(read).toHaveLength(count);
  return read();
}

export const filesOf = ({ elements }: Message): Media[] =>
  elements.flatMap(({ what }) =>
    what.case === "text" ? [] : [what.value as Media],
  );

export const contentOf = async (talk: Conversation, { fileId }: Media) =>
  Buffer.from(await (await talk.download(fileId)).arrayBuffer());

/** Reports whether the browser would ask before a reload. */
export const warns = (page: Page) =>
  page.evaluate(
    () => !dispatchEvent(new Event("beforeunload", { cancelable: true })),
  );
