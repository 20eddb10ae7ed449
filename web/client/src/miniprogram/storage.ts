import { QuorateError } from "../errors.js";
import { makingRoom } from "../eviction.js";
import { KeyValueStore, type KeyValueStorage } from "../key-value-store.js";
import type { Tables } from "../store.js";
import { messageOf, type MiniProgramApi } from "./api.js";

/** WeChat's limit for one key. */
const maxValueBytes = 1_000_000;

/** The mini program's storage. Its synchronous API has finished a write before the program can be suspended. */
export class Storage implements KeyValueStorage {
  constructor(private readonly api: MiniProgramApi) {}

  getItem(key: string): string | undefined {
    const value = this.api.getStorageSync(key);
    if (value === "" && !this.getAllKeys().includes(key)) return undefined; // that is also how a missing key reads
    return typeof value === "string" ? value : undefined;
  }

  setItem(key: string, value: string): void {
    try {
      this.api.setStorageSync(key, value);
    } catch (error) {
      throw new QuorateError(
        3 * value.length + 1024 > this.freeBytes()
          ? "storage_full"
          : "internal",
        `store ${key}: ${messageOf(error)}`,
      );
    }
  }

  /** All keys share 10 MB. */
  freeBytes(): number {
    const { currentSize, limitSize } = this.api.getStorageInfoSync();
    return (limitSize - currentSize) * 1024;
  }

  removeItem(key: string): void {
    this.api.removeStorageSync(key);
  }

  getAllKeys(): string[] {
    return this.api.getStorageInfoSync().keys;
  }
}

/** The options of a `KeyValueStore` that the platform does not decide. */
export interface StoreOptions {
  onDamaged?: (error: Error) => void;
  exclusive?: boolean;
}

/** A store that knows how much room the program has left. */
export class MiniProgramStore extends KeyValueStore {
  readonly freeBytes: () => number;

  constructor(storage: Storage, name: string, options: StoreOptions) {
    super(storage, name, { ...options, maxValueBytes });
    this.freeBytes = () => storage.freeBytes();
  }

  /** The cache also makes room for an unsent message that the program puts there itself, without an owner. */
  override put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void> {
    const put = () => super.put(table, key, record);
    return table === "unsent" && !("owner" in record)
      ? makingRoom(this, put)
      : put();
  }
}
