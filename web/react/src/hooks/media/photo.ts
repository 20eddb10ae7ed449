import type { UnsentFile } from "@quorate/client";
import { readBytes, sourceOfBytes, type FileContent } from "./content.js";
import { isSequence, strip, type Stripped } from "./metadata.js";

/** A photo without its position. */
export interface PreparedPhoto {
  file: FileContent;
  media?: UnsentFile["media"];
  /** A small square copy. */
  preview?: FileContent;
}

/** Scales a photo with the platform's decoder, and rejects if it cannot. `stripped` is missing for other formats, such as HEIC. */
export type ScalePhoto = (
  bytes: Uint8Array<ArrayBuffer>,
  stripped?: Stripped,
) => Promise<PreparedPhoto>;

/** A photo is read into memory. */
const maxBytes = 100 * 2 ** 20;

/** Reports whether a file's type or name is that of a picture which may have a position. */
export function isPhoto(name: string, type: string): boolean {
  return (
    /^image\/(?!svg|vnd\.)/.test(type) ||
    /\.(jpe?g|png|webp|hei[cf]|avif|tiff?|dng|cr[23]|nef|arw|raf|orf|rw2)$/i.test(
      name,
    )
  );
}

/** Strips a photo, and scales it if possible. Returns undefined if its position cannot be removed. */
export async function preparePhoto(
  file: FileContent,
  scale?: ScalePhoto,
): Promise<PreparedPhoto | undefined> {
  if (file.size > maxBytes) return undefined;
  const bytes = await readBytes(file);
  if (isSequence(bytes)) return undefined;
  const stripped = strip(bytes);
  return (
    (await scale?.(bytes, stripped).catch(() => undefined)) ??
    (stripped && {
      file: sourceOfBytes(stripped.write(stripped.orientation), stripped.type),
    })
  );
}

/** Gives a name the extension of a picture's type. */
export function renamed(name: string, type: string): string {
  const extension = type.slice("image/".length).replace("jpeg", "jpg");
  const [, stem = name, old = ""] = /^(.+)\.(\w+)$/.exec(name) ?? [];
  return old.toLowerCase().replace("jpeg", "jpg") === extension
    ? name
    : `${stem}.${extension}`;
}
