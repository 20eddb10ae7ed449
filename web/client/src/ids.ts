/** Returns so many random bytes as hex digits. */
export function randomHex(bytes: number): string {
  return Array.from(crypto.getRandomValues(new Uint8Array(bytes)), (byte) =>
    byte.toString(16).padStart(2, "0"),
  ).join("");
}

/** Makes an id as the Go client does: 4 bytes of seconds, 2 that are zero, and 6 at random. */
export function newConversationId(): string {
  const seconds = Math.floor(Date.now() / 1000);
  return `${seconds.toString(16).padStart(8, "0")}0000${randomHex(6)}`;
}
