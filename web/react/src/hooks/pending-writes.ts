import type { Client } from "@quorate/client";

const graceMillis = 2000;

/** Tracks the receipts and drafts that closing the client would lose, or delay until the next start. */
export class PendingWrites {
  readonly #all = new Set<Promise<unknown>>();

  /** Tracks a write that handles its own failure. */
  add(write: Promise<unknown>): void {
    this.#all.add(write);
    void write.finally(() => this.#all.delete(write));
  }

  /** Closes the client once the writes are done, or after 2 s. */
  async thenClose(client: Client): Promise<void> {
    if (!client.node) return client.close();
    const close = () => void client.close();
    client.on("disconnected", close); // a reconnect could use the next user's token
    const timer = setTimeout(close, graceMillis);
    await Promise.resolve(); // React cleans up the provider before its children, which add writes
    while (this.#all.size > 0) await Promise.all(this.#all); // a write may add another
    clearTimeout(timer);
    close();
  }
}
