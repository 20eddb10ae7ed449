import {
  QuorateError,
  type Draft,
  type FileSource,
  type UnsentFile,
} from "@quorate/client";
import type { LocalRecords } from "../local-records.js";
import { concat, readBytes, type FileContent } from "./content.js";

/** What the store has about a pending file, besides its content. */
export interface FileRecord extends UnsentFile {
  id: string;
  conversation: string;
  thread: string;
  kind: "photo" | "video" | "voice" | "file";
  /** Whether a photo is sent unchanged, with its position. */
  original: boolean;
  /** Whether the store has all of the content, so that the file survives a reload. */
  stored: boolean;
  /** Set once the user has sent it. Files with the same `id` go together, and the texts in `later` follow them. */
  message?: { id: string; draft: Draft; later?: readonly Draft[] };
  /** Set with `message`. An outbox message has the id of its first file, so it is one message whichever tabs send it. */
  clientId?: string;
}

/** A file that was sent or removed. */
interface Tombstone {
  id: string;
  /** How much content is left to delete. */
  size: number;
  /** The unsent message that may still read the content. */
  clientId?: string;
}

interface Index {
  files: FileRecord[];
  /** They tell other tabs to drop their copies. */
  removed: Tombstone[];
}

/** Part of the stored format. In base64, a chunk fits the 2 MB that Android reads of one row. */
const chunkBytes = 2 ** 19;
const maxTombstones = 200;

const indexKey = "files";
const chunkKey = (id: string, offset: number) => `file ${id} ${offset}`;

/** Returns a function that runs tasks one at a time. */
function queue(): <T>(task: () => Promise<T>) => Promise<T> {
  let last: Promise<unknown> = Promise.resolve();
  return (task) => (last = last.then(task, task));
}

/**
 * Keeps pending files in a store: one index, and the content in chunks. A file is in the
 * index before its chunks are written and until they are deleted, so a crash leaves none that cannot be found.
 */
export class FileStore {
  readonly #indexTurn = queue();
  readonly #contentTurn = queue();

  constructor(
    private readonly records: LocalRecords,
    /** Reports whether any tab's outbox has a message. */
    private readonly isUnsent: (clientId: string) => Promise<unknown>,
  ) {}

  /** Returns the index, with all changes that were begun before. */
  read(): Promise<Index> {
    return this.#indexTurn(() => this.#index());
  }

  /** Adds or replaces records. */
  save(records: readonly FileRecord[]): Promise<void> {
    return this.#change(({ files, removed }) => {
      const byId = new Map([...files, ...records].map((one) => [one.id, one]));
      for (const { id } of removed) byId.delete(id);
      return { files: [...byId.values()], removed };
    });
  }

  /** Removes records. `sweep` deletes their content. */
  remove(gone: readonly Tombstone[]): Promise<void> {
    return this.#change(({ files, removed }) => ({
      files: files.filter(({ id }) => !gone.some((one) => one.id === id)),
      removed: [...removed, ...gone],
    }));
  }

  /** Writes a file's content from an offset on, for as long as it is `wanted`. */
  write(
    id: string,
    content: FileContent,
    from: number,
    wanted: () => boolean,
  ): Promise<void> {
    return this.#contentTurn(async () => {
      await this.read();
      try {
        const first = from - (from % chunkBytes);
        for (let at = first; at < content.size; at += chunkBytes) {
          const bytes = await readBytes(content, at, chunkBytes);
          if (!wanted()) return;
          await this.records.set(chunkKey(id, at), bytes);
        }
      } catch (error) {
        if (from === 0) await this.#deleteChunks(id, content.size); // a full store needs the room
        throw error;
      }
    });
  }

  /** Returns a file's stored content. */
  open({ id, name, type, size }: FileRecord): FileSource {
    const read = async (offset: number, length: number) => {
      const skip = offset % chunkBytes;
      const chunks = [];
      for (let at = offset - skip; at < offset + length; at += chunkBytes) {
        const chunk = await this.records.get<Uint8Array>(chunkKey(id, at));
        if (!chunk)
          throw new QuorateError(
            "not_found",
            "the file is no longer stored: attach it again",
          );
        chunks.push(chunk);
      }
      return concat(chunks).subarray(skip, skip + length);
    };
    return { name, type, size, read };
  }

  /** Deletes the content of removed files that no unsent message needs. */
  sweep(): Promise<void> {
    return this.#contentTurn(async () => {
      const swept = new Set<string>();
      for (const { id, size, clientId } of (await this.read()).removed) {
        if (!size || (clientId && (await this.isUnsent(clientId)))) continue;
        await this.#deleteChunks(id, size + chunkBytes); // a recording may be ahead of its record
        swept.add(id);
      }
      if (swept.size === 0) return;
      await this.#change(({ files, removed }) => ({
        files,
        removed: removed
          .map((one) => (swept.has(one.id) ? { id: one.id, size: 0 } : one))
          .filter(({ size }, i) => size || i >= removed.length - maxTombstones),
      }));
    });
  }

  async #deleteChunks(id: string, size: number): Promise<void> {
    for (let at = 0; at < size; at += chunkBytes)
      await this.records.set(chunkKey(id, at), undefined);
  }

  async #index(): Promise<Index> {
    const index = await this.records.get<Index>(indexKey);
    return index ?? { files: [], removed: [] };
  }

  /** Reads the index again for each change, since other tabs write it too. */
  #change(change: (index: Index) => Index): Promise<void> {
    return this.#indexTurn(async () =>
      this.records.set(indexKey, change(await this.#index())),
    );
  }
}
