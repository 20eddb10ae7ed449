import type { Client, Options } from "@quorate/client";

/** Passes each new token string to a running client. */
export class TokenRenewal {
  #closed = false;

  /** @param restart Replaces the client, if it has ended or its session refuses the token, such as that of another device. */
  constructor(
    private readonly client: Client,
    private token: Options["token"] | undefined,
    private readonly restart: () => void,
  ) {}

  update(token: string): void {
    if (token === this.token) return;
    this.token = token;
    this.client.refreshToken(token).catch(() => {
      // The new client reports what is wrong with the token.
      if (!this.#closed && token === this.token) this.restart();
    });
  }

  close(): void {
    this.#closed = true;
  }
}
