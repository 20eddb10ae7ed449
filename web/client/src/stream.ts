import type { Conversation } from "./conversation.js";
import type { CallOptions } from "./link.js";

/** How much text one request carries, so that it fits into a frame. */
const maxAppendBytes = 8 << 10;

/** Writes a message whose text grows, up to 64 KiB. `Conversation.stream` returns one. */
export class Stream {
  #length: number;
  /** The first half of a surrogate pair, whose second half comes with the next text. */
  #half = "";
  #last = Promise.resolve();

  constructor(
    readonly conversation: Conversation,
    readonly id: string,
    length: number,
  ) {
    this.#length = length;
  }

  /** How many bytes of UTF-8 are acknowledged. */
  get length(): number {
    return this.#length;
  }

  /**
   * Adds text; an empty one keeps the stream from timing out. It fails with `gone` once the stream has ended.
   * Calls run in order. After one has failed all later ones do, so that the text has no gap: see `resumeStream`.
   */
  append(text: string, options?: CallOptions): Promise<void> {
    return (this.#last = this.#last.then(() =>
      this.#write(text, false, options),
    ));
  }

  /** Like `append`, for the last text. */
  end(text = "", options?: CallOptions): Promise<void> {
    return (this.#last = this.#last.then(() =>
      this.#write(text, true, options),
    ));
  }

  async #write(
    text: string,
    end: boolean,
    options?: CallOptions,
  ): Promise<void> {
    let rest = this.#half + text;
    this.#half = !end && /[\ud800-\udbff]$/.test(rest) ? rest.slice(-1) : "";
    rest = rest.slice(0, rest.length - this.#half.length);
    do {
      const { part, written } = headOf(rest);
      rest = rest.slice(part.length);
      await this.conversation.call(
        "appendMessage",
        { id: this.id, at: this.#length, text: part, end: end && !rest },
        options,
      );
      this.#length += written;
    } while (rest);
  }
}

/** Returns the characters at the start of a text that fit into one request, and their size in UTF-8. */
function headOf(text: string): { part: string; written: number } {
  let length = 0;
  let written = 0;
  for (const character of text) {
    const point = character.codePointAt(0)!;
    const bytes = point < 0x80 ? 1 : point < 0x800 ? 2 : character.length + 2;
    if (written + bytes > maxAppendBytes) break;
    length += character.length;
    written += bytes;
  }
  return { part: text.slice(0, length), written };
}
