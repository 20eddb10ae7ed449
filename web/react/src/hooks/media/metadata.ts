// Removes metadata from pictures without decoding them. Each format has a list of the parts that
// drawing needs. All others go, since a position can be in EXIF, XMP, IPTC, a comment, a maker's
// own block, or a second picture or a video after the end.
import { concat } from "./content.js";

type Bytes = Uint8Array<ArrayBuffer>;

/** A picture without its metadata. */
export interface Stripped {
  type: string;
  /** As in EXIF, from 1 (upright) to 8. */
  orientation: number;
  animated: boolean;
  /** Width times height, or 0 if the format's size was not read. */
  pixels: number;
  /** Returns the file, with nothing but this orientation as its EXIF data. */
  write(orientation: number): Bytes;
}

/** Reads numbers and texts. A number beyond the end throws. */
function reader(bytes: Uint8Array) {
  const view = new DataView(bytes.buffer, bytes.byteOffset, bytes.length);
  return {
    u8: (at: number) => view.getUint8(at),
    u16: (at: number, little?: boolean) => view.getUint16(at, little),
    u32: (at: number, little?: boolean) => view.getUint32(at, little),
    text: (at: number, length: number) =>
      String.fromCharCode(...bytes.subarray(at, at + length)),
  };
}

const bytesOf = (text: string) => Uint8Array.from(text, (c) => c.charCodeAt(0));

function uint32(value: number, little?: boolean): Bytes {
  const bytes = new Uint8Array(4);
  new DataView(bytes.buffer).setUint32(0, value, little);
  return bytes;
}

/** Returns 26 bytes of EXIF data that have only an orientation. */
const exifOf = (orientation: number) =>
  `MM\0*\0\0\0\x08\0\x01\x01\x12\0\x03\0\0\0\x01\0${String.fromCharCode(orientation)}\0\0\0\0\0\0`;

function orientationIn(exif: Uint8Array): number {
  const { u16, u32, text } = reader(exif);
  if (text(0, 4) === "Exif") return orientationIn(exif.subarray(6));
  const little = text(0, 2) === "II";
  try {
    const directory = u32(4, little);
    for (let i = 0; i < u16(directory, little); i++) {
      const entry = directory + 2 + 12 * i;
      const value = u16(entry + 8, little);
      if (u16(entry, little) === 0x112 && value >= 1 && value <= 8)
        return value;
    }
  } catch {
    // Viewers ignore damaged EXIF data too.
  }
  return 1;
}

function stripJpeg(bytes: Bytes): Stripped {
  const { u8, u16, text } = reader(bytes);
  const parts: Uint8Array[] = [];
  let orientation: number | undefined;
  let pixels = 0;
  for (let at = 2; at < bytes.length && u16(at) !== 0xffd9;) {
    if (u8(at) !== 0xff) throw new Error("a JPEG marker is missing");
    const marker = u8(at + 1);
    if (marker === 0xff) {
      at++;
      continue;
    }
    // It has no length, and the bytes after it would be kept with their EXIF data.
    if (marker === 0xd8) throw new Error("a second JPEG begins in the first");
    let end = at + 2 + u16(at + 2);
    if (marker === 0xda) end = endOfScan(bytes, end);
    if (marker >= 0xc0 && marker <= 0xc2) pixels = u16(at + 5) * u16(at + 7);
    const name = text(at + 4, 5);
    if (marker === 0xe1 && name === "Exif\0")
      orientation ??= orientationIn(bytes.subarray(at + 4, end));
    if (marker < 0xe0 || ["JFIF\0", "ICC_P", "Adobe"].includes(name))
      parts.push(bytes.subarray(at, end));
    at = end;
  }
  if (!pixels) throw new Error("the JPEG has no frame");
  return {
    type: "image/jpeg",
    orientation: orientation ?? 1,
    animated: false,
    pixels,
    write: (turn) =>
      concat([
        bytesOf(
          `\xff\xd8${turn > 1 ? `\xff\xe1\0\x22Exif\0\0${exifOf(turn)}` : ""}`,
        ),
        ...parts,
        bytesOf("\xff\xd9"),
      ]),
  };
}

/** Finds the next marker that is neither a stuffed byte nor a restart. */
function endOfScan(bytes: Bytes, from: number): number {
  for (let at = from; (at = bytes.indexOf(0xff, at)) >= 0; at++) {
    const next = bytes[at + 1] ?? 0;
    if (next !== 0 && next !== 0xff && (next & 0xf8) !== 0xd0) return at;
  }
  return bytes.length;
}

const pngChunks =
  /IHDR|PLTE|IDAT|IEND|tRNS|gAMA|cHRM|sRGB|iCCP|cICP|mDCV|cLLI|sBIT|pHYs|acTL|fcTL|fdAT/;

function stripPng(bytes: Bytes): Stripped {
  const { u32, text } = reader(bytes);
  const parts: Uint8Array[] = [];
  let orientation = 1;
  let animated = false;
  for (let at = 8, name = ""; name !== "IEND";) {
    const end = at + 12 + u32(at);
    name = text(at + 4, 4);
    if (name === "eXIf")
      orientation = orientationIn(bytes.subarray(at + 8, end));
    animated ||= name === "acTL";
    if (pngChunks.test(name)) parts.push(bytes.subarray(at, end));
    at = end;
  }
  return {
    type: "image/png",
    orientation,
    animated,
    pixels: u32(16) * u32(20),
    write(turn) {
      const exif = bytesOf(`eXIf${exifOf(turn)}`);
      return concat([
        bytes.subarray(0, 8),
        parts[0]!,
        ...(turn > 1 ? [uint32(26), exif, uint32(crc32(exif))] : []),
        ...parts.slice(1),
      ]);
    },
  };
}

function crc32(bytes: Uint8Array): number {
  let crc = ~0;
  for (const byte of bytes) {
    crc ^= byte;
    for (let bit = 0; bit < 8; bit++)
      crc = (crc >>> 1) ^ (crc & 1 ? 0xedb88320 : 0);
  }
  return ~crc;
}

function stripWebp(bytes: Bytes): Stripped {
  const { u32, text } = reader(bytes);
  const parts: Uint8Array[] = [];
  let orientation = 1;
  let animated = false;
  for (let at = 12; at < 8 + u32(4, true);) {
    const size = u32(at + 4, true);
    const end = at + 8 + size + (size & 1);
    if (at + 8 + size > bytes.length) throw new Error("the WebP is cut off");
    const name = text(at, 4);
    if (name === "EXIF")
      orientation = orientationIn(bytes.subarray(at + 8, end));
    animated ||= name === "ANIM";
    if (/VP8[ LX]|ALPH|ANIM|ANMF|ICCP/.test(name))
      parts.push(bytes.subarray(at, end));
    at = end;
  }
  return {
    type: "image/webp",
    orientation,
    animated,
    pixels: 0,
    write(turn) {
      const exif = bytesOf(turn > 1 ? `EXIF\x1a\0\0\0${exifOf(turn)}` : "");
      const file = concat([bytes.subarray(0, 12), ...parts, exif]);
      file.set(uint32(file.length - 8, true), 4);
      // The header's flags announce EXIF (8) and XMP (4).
      if (text(12, 4) === "VP8X")
        file[20] = (file[20]! & ~12) | (turn > 1 ? 8 : 0);
      return file;
    },
  };
}

function stripGif(bytes: Bytes): Stripped {
  const { u8, u16, text } = reader(bytes);
  const paletteBytes = (flags: number) => (flags & 0x80 ? 6 << (flags & 7) : 0);
  let at = 13 + paletteBytes(u8(10));
  const parts = [bytes.subarray(0, at)];
  while (at < bytes.length && u8(at) !== 0x3b) {
    const isFrame = u8(at) === 0x2c;
    if (!isFrame && u8(at) !== 0x21) throw new Error("unknown GIF block");
    let end = at + (isFrame ? 11 + paletteBytes(u8(at + 9)) : 2);
    while (u8(end) > 0) end += 1 + u8(end);
    // A frame, its timing, or the number of loops.
    if (isFrame || u8(at + 1) === 0xf9 || text(at + 3, 8) === "NETSCAPE")
      parts.push(bytes.subarray(at, end + 1));
    at = end + 1;
  }
  return {
    type: "image/gif",
    orientation: 1,
    animated: true,
    pixels: u16(6, true) * u16(8, true),
    write: () => concat([...parts, bytesOf(";")]),
  };
}

const formats: [RegExp, (bytes: Bytes) => Stripped][] = [
  [/^\xff\xd8\xff/, stripJpeg],
  [/^\x89PNG/, stripPng],
  [/^RIFF.{4}WEBP/s, stripWebp],
  [/^GIF8/, stripGif],
];

/** How many bytes `looksLikePhoto` needs. */
export const headBytes = 12;

/** Recognises the usual formats of pictures, also those that `strip` cannot read. */
export function looksLikePhoto(head: Uint8Array): boolean {
  const text = reader(head).text(0, headBytes);
  return (
    /^.{4}ftyp(hei|mif1|avi[fs])/s.test(text) ||
    formats.some(([magic]) => magic.test(text))
  );
}

/** Recognises an animated AVIF or HEIF, of which a canvas would keep one frame. */
export function isSequence(head: Uint8Array): boolean {
  return /^ftyp(avis|msf1|hevc)/.test(reader(head).text(4, 8));
}

/** Strips a JPEG, PNG, WebP or GIF. Returns undefined for any other or a damaged file. */
export function strip(bytes: Bytes): Stripped | undefined {
  const head = reader(bytes).text(0, headBytes);
  try {
    return formats.find(([magic]) => magic.test(head))?.[1](bytes);
  } catch {
    return undefined;
  }
}
