import { QuorateError } from "./errors.js";

/** Content that is not a `Blob`, such as a file on a phone's disk. */
export interface FileSource {
  /** In bytes. */
  size: number;
  /** The content type. If it is empty, the node guesses it from the name. */
  type: string;
  name?: string;
  /** Returns exactly these bytes. The range is always within the file. */
  read(offset: number, length: number): Promise<Uint8Array>;
}

/** What can be uploaded. */
export type FileContent = (Blob & { name?: string }) | FileSource;

/** Throws `invalid` unless the value can be uploaded. */
export function requireFile(file: FileContent): void {
  if (!Number.isSafeInteger(file?.size) || !("slice" in file || "read" in file))
    throw new QuorateError(
      "invalid",
      "upload takes a File, a Blob or a FileSource",
    );
}

/** Reads `most` bytes of a file, or up to its end. */
export async function readPart(
  file: FileContent,
  offset: number,
  most: number,
): Promise<Uint8Array<ArrayBuffer>> {
  const length = Math.min(most, file.size - offset);
  const bytes =
    "slice" in file
      ? new Uint8Array(await bufferOf(file.slice(offset, offset + length)))
      : new Uint8Array(await file.read(offset, length));
  if (bytes.length !== length)
    throw new QuorateError(
      "invalid",
      `read ${bytes.length} bytes of the file, want ${length}`,
    );
  return bytes;
}

/** React Native's `Blob` has no `arrayBuffer`. */
function bufferOf(blob: Blob): Promise<ArrayBuffer> {
  return (
    blob.arrayBuffer?.() ??
    new Promise((resolve, reject) => {
      const reader = new FileReader();
      reader.onload = () => resolve(reader.result as ArrayBuffer);
      reader.onerror = () => reject(reader.error!);
      reader.readAsArrayBuffer(blob);
    })
  );
}
