import { crc32 } from "node:zlib";
import { expect, test } from "vitest";
import { strip } from "../../../react/src/hooks/media/metadata.js";
import { renamed } from "../../../react/src/hooks/media/photo.js";
import { place, sample, withPosition } from "../../lib/photos.js";

const base64 = (text: string) => Buffer.from(text, "base64");

const pictures: [string, Buffer][] = [
  ["a JPEG with restarts", sample("restarts.jpg")],
  ["a progressive JPEG", sample("progressive-restarts.jpg")],
  [
    "a PNG",
    base64(
      "iVBORw0KGgoAAAANSUhEUgAAAAEAAAABCAYAAAAfFcSJAAAADUlEQVR42mNkYPhfDwAChwGA60e6kgAAAABJRU5ErkJggg==",
    ),
  ],
  ["an animated WebP", sample("animated-lossy.webp")],
  ["a GIF", base64("R0lGODlhAQABAIAAAAAAAP///yH5BAEAAAAALAAAAAABAAEAAAIBRAA7")],
];

const stripped = (file: Buffer) => strip(new Uint8Array(file));

test.for(pictures)("%s is again what it was without metadata", ([, file]) => {
  const result = stripped(withPosition(file))!;
  expect(Buffer.from(result.write(1))).toEqual(file);
});

test.for(pictures.slice(0, 4))("%s keeps its orientation", ([, file]) => {
  const result = stripped(withPosition(file, 6))!;
  expect(result.orientation).toBe(6);
  const written = Buffer.from(result.write(6));
  expect(written.includes(place)).toBe(false);
  expect(stripped(written)?.orientation).toBe(6);
  const at = written.indexOf("eXIf");
  if (at >= 0)
    expect(written.readUInt32BE(at + 30)).toBe(
      crc32(written.subarray(at, at + 30)),
    );
});

test.for(pictures)("%s that is cut off anywhere leaks nothing", ([, file]) => {
  const whole = withPosition(file, 6);
  for (let length = 0; length < whole.length; length++) {
    const written = stripped(whole.subarray(0, length))?.write(6) ?? [];
    expect(Buffer.from(written).includes(place)).toBe(false);
  }
});

test("a JPEG without its end leaks nothing of a picture after it", () => {
  const file = sample("restarts.jpg");
  const both = Buffer.concat([file.subarray(0, -2), withPosition(file)]);
  const written = stripped(both)?.write(1) ?? [];
  expect(Buffer.from(written).includes(place)).toBe(false);
});

test.for([
  ["IMG_1.HEIC", "image/jpeg", "IMG_1.jpg"],
  ["a.b.JPEG", "image/jpeg", "a.b.JPEG"],
  ["scan", "image/png", "scan.png"],
] as const)("%s as %s is named %s", ([name, type, wanted]) => {
  expect(renamed(name, type)).toBe(wanted);
});
