/** Reads a list up to its end, or until `maxPages`. `read` returns a page's items and its `next`. */
export async function readPages<T>(
  maxPages: number,
  read: (after: string) => Promise<[T[], string]>,
): Promise<{ items: T[]; partial: boolean }> {
  const items: T[] = [];
  let after = "";
  for (let page = 0; page < maxPages && (after || page === 0); page++) {
    const [found, next] = await read(after);
    items.push(...found);
    after = next;
  }
  return { items, partial: after !== "" };
}
