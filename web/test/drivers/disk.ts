/** Counts the bytes of a client's storage, and makes it fail. */
export class Disk {
  read = 0;
  written = 0;
  full = false;
  /** The process exits just before that many more writes are complete. 0: never. */
  crashAt = 0;

  noteRead<Value>(value: Value): Value {
    if (typeof value === "string") this.read += Buffer.byteLength(value);
    return value;
  }

  /** Call it before a write, or without a value before a delete. */
  noteWrite(value?: string): void {
    if (--this.crashAt === 0) process.exit(1);
    if (value && this.full) throw new Error("the disk is full");
    this.written += Buffer.byteLength(value ?? "");
  }
}
