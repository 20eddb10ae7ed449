import {
  existsSync,
  readFileSync,
  readdirSync,
  renameSync,
  rmSync,
  statSync,
  writeFileSync,
} from "node:fs";
import path from "node:path";
import { Disk } from "./disk.js";

/** Strings by key, with one file for each key. A killed process leaves the old value or the new one. */
export class DirectoryStorage {
  constructor(
    private readonly directory: string,
    private readonly disk = new Disk(),
  ) {}

  getItem(key: string): string | undefined {
    const file = this.#fileOf(key);
    return existsSync(file)
      ? this.disk.noteRead(readFileSync(file, "utf8"))
      : undefined;
  }

  setItem(key: string, value: string): void {
    const file = this.#fileOf(key);
    this.disk.noteWrite(value);
    writeFileSync(`${file}.new`, value);
    renameSync(`${file}.new`, file);
  }

  removeItem(key: string): void {
    this.disk.noteWrite();
    rmSync(this.#fileOf(key), { force: true });
  }

  getAllKeys(): string[] {
    return readdirSync(this.directory)
      .filter((name) => name.endsWith(".value"))
      .map((name) => decodeURIComponent(path.basename(name, ".value")));
  }

  /** In bytes. */
  sizeOf(key: string): number {
    return statSync(this.#fileOf(key), { throwIfNoEntry: false })?.size ?? 0;
  }

  #fileOf(key: string): string {
    return path.join(this.directory, `${encodeURIComponent(key)}.value`);
  }
}
