/** Waits until something is so, and returns it. The limit only ends a test that would hang. */
export async function until<T>(
  look: () => T | Promise<T>,
): Promise<NonNullable<Exclude<T, false>>> {
  for (const deadline = Date.now() + 60_000; Date.now() < deadline;) {
    const found = await look();
    if (found) return found as NonNullable<Exclude<T, false>>;
    await new Promise((resolve) => setTimeout(resolve, 20));
  }
  throw new Error(`it never came to be: ${look.toString()}`);
}
