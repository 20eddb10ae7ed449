import type { Attachment, FileSource } from "@quorate/client";

/** A `File`, a `Blob` or a `FileSource`. */
export type FileContent = Exclude<Attachment, { file: unknown }>;

/** Reads a part of a file, or all of it. */
export async function readBytes(
  file: FileContent,
  offset = 0,
  most = file.size,
): Promise<Uint8Array<ArrayBuffer>> {
  const length = Math.min(most, file.size - offset);
  if ("read" in file) return new Uint8Array(await file.read(offset, length));
  const part = file.slice(offset, offset + length);
  // React Native's slices have no `arrayBuffer`.
  return new Uint8Array(
    await (part.arrayBuffer?.() ?? new Response(part).arrayBuffer()),
  );
}

/** Joins parts into one array. */
export function concat(parts: readonly Uint8Array[]): Uint8Array<ArrayBuffer> {
  const all = new Uint8Array(parts.reduce((sum, one) => sum + one.length, 0));
  let at = 0;
  for (const part of parts) {
    all.set(part, at);
    at += part.length;
  }
  return all;
}

/** Makes bytes uploadable on every platform. */
export function sourceOfBytes(bytes: Uint8Array, type: string): FileSource {
  return {
    type,
    size: bytes.length,
    read: (at, length) => Promise.resolve(bytes.subarray(at, at + length)),
  };
}
