let warned = false;

/** Returns bytes for ids that must not collide. They are not fit for secrets, since React Native has no `crypto`. */
export function randomBytes(count: number): Uint8Array {
  const bytes = new Uint8Array(count);
  return (
    globalThis.crypto?.getRandomValues?.(bytes) ??
    bytes.map(() => Math.random() * 256)
  );
}

/** Returns so many random bytes as hex digits. */
export function randomHex(bytes: number): string {
  return Array.from(randomBytes(bytes), (byte) =>
    byte.toString(16).padStart(2, "0"),
  ).join("");
}

/** Makes an id as the Go client does: 4 bytes of seconds, 2 that are zero, and 6 at random. */
export function newConversationId(): string {
  if (!globalThis.crypto?.getRandomValues && !warned) {
    warned = true;
    console.warn(
      "quorate: without crypto.getRandomValues, the ids of new conversations may be guessable. Install a polyfill.",
    );
  }
  const seconds = Math.floor(Date.now() / 1000);
  return `${seconds.toString(16).padStart(8, "0")}0000${randomHex(6)}`;
}
