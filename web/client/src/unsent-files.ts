// The content of unsent files is stored in chunks. A message's record is written before its chunks
// and deleted after them, so a crash leaves no chunk that cannot be found.
import { QuorateError } from "./errors.js";
import { readPart, type FileContent } from "./file-source.js";
import type { Store, Unsent } from "./store.js";

/** Part of the stored format. In base64, a chunk fits the 2 MB that Android reads of one row. */
const chunkBytes = 2 ** 19;

/** The files that the store does not fully hold, by `clientId`. All outboxes of the program share them. */
const originals = /* @__PURE__ */ new Map<string, FileContent[]>();

const keyOf = (clientId: string, index: number, offset: number) =>
  `file ${clientId} ${index} ${offset}`;

/** Reports whether some of a message's files would be lost in a reload. */
export function hasUnstoredFiles(clientId: string): boolean {
  return originals.has(clientId);
}

/** Copies a message's files into the store. If that fails, they can still be read until the program ends. */
export async function storeFiles(
  store: Store,
  item: Unsent,
  files: FileContent[],
  maxBytes: number,
): Promise<void> {
  const { clientId } = item;
  originals.set(clientId, files);
  if (totalBytes(item) > maxBytes)
    throw new QuorateError(
      "limit",
      "the files exceed maxStoredBytes, and will not survive a reload",
    );
  try {
    for (const [index, file] of files.entries())
      for (let at = 0; at < file.size; at += chunkBytes) {
        const bytes = await readPart(file, at, chunkBytes);
        if (!originals.has(clientId)) return; // sent or discarded
        await store.put("chats", keyOf(clientId, index, at), {
          chats: [],
          bytes,
        });
        // The store was cleared, or another tab has discarded the message.
        if (!(await store.get("unsent", clientId)))
          return await deleteChunks(store, item);
      }
    originals.delete(clientId);
  } catch (error) {
    await deleteChunks(store, item); // a full store needs the room
    throw error;
  }
}

/** Returns the size of all files of a message. */
export function totalBytes({ files = [] }: Unsent): number {
  return files.reduce((sum, { size }) => sum + size, 0);
}

/** Returns the content of a message's files. */
export function openFiles(
  store: Store,
  { clientId, files = [] }: Unsent,
): FileContent[] {
  return (
    originals.get(clientId) ??
    files.map((file, index) => ({
      ...file,
      async read(offset, length) {
        const skip = offset % chunkBytes;
        const joined = new Uint8Array(skip + length);
        for (let at = 0; at < joined.length; at += chunkBytes) {
          const chunk = await store.get(
            "chats",
            keyOf(clientId, index, offset - skip + at),
          );
          if (!chunk?.bytes)
            throw new QuorateError(
              "not_found",
              "the file was not stored completely: attach it again",
            );
          joined.set(chunk.bytes.subarray(0, joined.length - at), at);
        }
        return joined.subarray(skip);
      },
    }))
  );
}

/** Deletes a message and its files from the store. */
export async function deleteUnsent(store: Store, item: Unsent): Promise<void> {
  originals.delete(item.clientId);
  if (item.files) await deleteChunks(store, item);
  await store.delete("unsent", item.clientId);
}

async function deleteChunks(
  store: Store,
  { clientId, files = [] }: Unsent,
): Promise<void> {
  for (const [index, { size }] of files.entries())
    for (let at = 0; at < size; at += chunkBytes)
      await store.delete("chats", keyOf(clientId, index, at));
}
