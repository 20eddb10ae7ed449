import type { Conversation } from "../conversation.js";
import { QuorateError } from "../errors.js";
import type { FileSource } from "../file-source.js";
import type { TransferOptions } from "../files.js";
import { randomHex } from "../ids.js";
import {
  bufferOf,
  promised,
  type FileSystem,
  type MiniProgramApi,
} from "./api.js";

function fileSystemOf(api: MiniProgramApi): FileSystem {
  const files = api.getFileSystemManager?.();
  if (!files)
    throw new QuorateError(
      "invalid",
      "this platform has no getFileSystemManager",
    );
  return files;
}

/** See `MiniProgram.file`. */
export async function openFile(
  api: MiniProgramApi,
  filePath: string,
  {
    name = filePath.replace(/^.*\//s, ""),
    type = "",
  }: { name?: string; type?: string } = {},
): Promise<FileSource> {
  const files = fileSystemOf(api);
  const { size } = await promised<{ size: number }>((callbacks) =>
    files.getFileInfo({ filePath, ...callbacks }),
  );
  return {
    name,
    type,
    size,
    async read(position, length) {
      if (length === 0) return new Uint8Array(0); // readFile refuses it
      const { data } = await promised<{ data: unknown }>((callbacks) =>
        files.readFile({ filePath, position, length, ...callbacks }),
      );
      return new Uint8Array(data as ArrayBuffer);
    },
  };
}

/** See `MiniProgram.download`. */
export async function downloadFile(
  api: MiniProgramApi,
  conversation: Conversation,
  fileId: string,
  path: string,
  options?: TransferOptions,
): Promise<void> {
  const files = fileSystemOf(api);
  const remove = (filePath: string) =>
    promised((callbacks) => files.unlink({ filePath, ...callbacks })).catch(
      () => {},
    );
  const filePath = `${path}.${randomHex(4)}.part`;
  try {
    await promised((callbacks) =>
      files.writeFile({ filePath, data: new ArrayBuffer(0), ...callbacks }),
    );
    await conversation.downloadTo(
      fileId,
      (bytes) =>
        promised((callbacks) =>
          files.appendFile({ filePath, data: bufferOf(bytes), ...callbacks }),
        ),
      options,
    );
    await remove(path); // the documentation does not say that a rename replaces a file
    await promised((callbacks) =>
      files.rename({ oldPath: filePath, newPath: path, ...callbacks }),
    );
  } catch (error) {
    await remove(filePath);
    throw error;
  }
}
