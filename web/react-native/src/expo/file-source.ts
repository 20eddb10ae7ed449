import type { FileSource } from "@quorate/client";
import { File, FileMode } from "expo-file-system";

/** Makes a file on the phone uploadable. It is read in parts, so a large one is never in memory. */
export function sourceOfUri(uri: string, name: string, type = ""): FileSource {
  const file = new File(uri);
  return {
    name,
    type,
    size: file.size,
    read: (offset, length) =>
      new Promise((resolve) => {
        const handle = file.open(FileMode.ReadOnly);
        try {
          handle.offset = offset;
          resolve(handle.readBytes(length));
        } finally {
          handle.close();
        }
      }),
  };
}
