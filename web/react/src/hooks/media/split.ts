import { textOf, type Draft } from "@quorate/client";

/** The cluster allows 20 files, but they would not fit into a message with permanent links. */
const maxFiles = 10;
const maxMessageBytes = 5 << 10;
/** What a file takes in a message besides its name, with room for a permanent link. */
const elementBytes = 450;
/** The outbox stores no more of one message. */
export const maxStoredBytes = 100 * 2 ** 20;

/** Returns the size of a text in a message's JSON. */
function encodedBytes(text: string): number {
  let bytes = 0;
  for (const unit of JSON.stringify(text).split(""))
    bytes += unit < "\x80" ? 1 : 3;
  return bytes;
}

/** Splits files into as few messages as the limits allow. The first has the caption, the reply and the mentions. */
export function splitIntoMessages<F extends { name: string; size: number }>(
  draft: Draft,
  files: readonly F[],
): { draft: Draft; files: F[] }[] {
  const { thread, targets, askReceipts, disappearSeconds, priority } = draft;
  const rest = { thread, targets, askReceipts, disappearSeconds, priority };
  const messages = [{ draft, files: [] as F[] }];
  let bytes = encodedBytes(textOf(draft) ?? "");
  let stored = 0;
  for (const file of files) {
    const count = messages.at(-1)!.files.length;
    const needed = elementBytes + encodedBytes(file.name);
    if (
      count === maxFiles ||
      bytes + needed > maxMessageBytes ||
      (count > 0 && stored + file.size > maxStoredBytes)
    ) {
      messages.push({ draft: rest, files: [] });
      bytes = stored = 0;
    }
    messages.at(-1)!.files.push(file);
    bytes += needed;
    stored += file.size;
  }
  return messages;
}
