import { QuorateError } from "../errors.js";
import type { KeyValueStorage } from "../key-value-store.js";
import { messageOf, type MiniProgramApi } from "./api.js";

/** WeChat's limit for one key. */
export const maxValueBytes = 1_000_000;

/** Splits a key of a `KeyValueStore` into the store's prefix and the rest. */
const keyParts = /^(quorate\/[^/]*\/)(.*)$/s;

/** The mini program's storage. Its synchronous API has finished a write before the program can be suspended. */
export class Storage implements KeyValueStorage {
  constructor(private readonly api: MiniProgramApi) {}

  getItem(key: string): string | undefined {
    const value = this.api.getStorageSync(key);
    if (value === "" && !this.getAllKeys().includes(key)) return undefined; // that is also how a missing key reads
    return typeof value === "string" ? value : undefined;
  }

  /** All keys share 10 MB. When they are used up, cached timelines make room, except for the chunks of a file, which may never fit. */
  setItem(key: string, value: string): void {
    const [, prefix = "", rest = ""] = keyParts.exec(key) ?? [];
    for (;;) {
      try {
        return this.api.setStorageSync(key, value);
      } catch (error) {
        const { keys, currentSize, limitSize } = this.api.getStorageInfoSync();
        const full = currentSize + 1 + (3 * value.length) / 1024 > limitSize;
        const cached = keys.find(
          (other) => other !== key && other.startsWith(`${prefix}timelines/`),
        );
        if (!full || !cached || rest.startsWith("chats/file "))
          throw new QuorateError(
            full ? "storage_full" : "internal",
            `store ${key}: ${messageOf(error)}`,
          );
        this.api.removeStorageSync(cached);
      }
    }
  }

  removeItem(key: string): void {
    this.api.removeStorageSync(key);
  }

  getAllKeys(): string[] {
    return this.api.getStorageInfoSync().keys;
  }
}
