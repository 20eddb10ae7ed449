import { promised, type MiniProgramApi } from "./api.js";

/** A conversation's id takes 6 bytes, and a message in the outbox 8. */
const poolBytes = 16_384;

/** Secure random bytes that were fetched ahead: the platform's API is asynchronous, and the client's is not. */
export class RandomPool {
  #api?: MiniProgramApi;
  #bytes = new Uint8Array(0);
  #filling?: Promise<void>;

  /** Whether it has bytes for an id. */
  get ready(): boolean {
    return this.#bytes.length >= 32;
  }

  /** Refills the pool if it is half empty. After a failure, the client warns when it needs a secure id. */
  async fill(api = this.#api): Promise<void> {
    this.#api = api;
    if (!api?.getRandomValues || this.#bytes.length > poolBytes / 2) return;
    await (this.#filling ??= promised<{ randomValues: ArrayBuffer }>(
      (callbacks) => api.getRandomValues?.({ length: poolBytes, ...callbacks }),
    )
      .then(
        ({ randomValues }) => void (this.#bytes = new Uint8Array(randomValues)),
      )
      .catch(() => {})
      .finally(() => (this.#filling = undefined)));
  }

  getRandomValues(target: Uint8Array): Uint8Array {
    target.set(this.#bytes.subarray(0, target.length));
    this.#bytes = this.#bytes.subarray(target.length);
    void this.fill();
    return target;
  }
}

export const randomPool = new RandomPool();
