import { indexOfSeq } from "./by-seq.js";
import type { Conversation } from "./conversation.js";
import type { Message } from "./gen/quorate_pb.js";
import { isAccessLost } from "./history.js";
import { Live } from "./live.js";
import { sleep } from "./pause.js";
import { encodeUtf8 } from "./utf8.js";

/** How often streams are read that were silent since the last time. No gap shows that the newest piece was lost. */
const checkMillis = 2000;
/** How many pieces wait for their message, or for a gap before them to be read. */
const maxWaiting = 256;

/** Keeps the text of a timeline's streaming messages current. It emits `change` when `extend` has work. */
export class StreamReader extends Live {
  #waiting: { id: string; at: number; bytes: Uint8Array }[] = [];
  /** The longest known text of each streaming message. */
  #bodies = new Map<string, Uint8Array>();
  /** The sequence numbers of those messages. */
  readonly #seqs = new Set<bigint>();
  readonly #heard = new Set<string>();
  readonly #reading = new Set<string>();
  #checking = false;

  constructor(private readonly conversation: Conversation) {
    super(conversation.client);
    this.listen("piece", ({ conversation: where, id, at, text }) => {
      if (where !== conversation.id) return;
      if (this.#bodies.has(id)) this.#heard.add(id);
      this.#add(id, at, encodeUtf8(text));
    });
  }

  /** Returns the messages with the text that has arrived for them. Only `fresh` is searched for streams that are new. */
  extend(messages: readonly Message[], fresh = messages): readonly Message[] {
    const known = this.#bodies;
    this.#bodies = new Map();
    for (const message of fresh)
      if (message.streaming) this.#seqs.add(message.seq);
    if (this.#seqs.size === 0) return messages;
    const extended = messages.slice();
    for (const seq of this.#seqs) {
      const index = indexOfSeq(messages, seq);
      const message = messages[index];
      if (!message?.streaming) {
        this.#seqs.delete(seq);
        continue;
      }
      const body = this.#grow(
        message.id,
        join(message.body, 0, known.get(message.id) ?? message.body),
      );
      this.#bodies.set(message.id, body);
      if (body !== message.body) extended[index] = { ...message, body };
    }
    if (!this.#checking) void this.attempt(this.#checkSilent());
    return extended;
  }

  #add(id: string, at: number, bytes: Uint8Array): void {
    if (this.#waiting.push({ id, at, bytes }) > maxWaiting)
      this.#waiting.shift();
    if (this.#bodies.has(id)) this.emit("change", undefined);
  }

  #grow(id: string, from: Uint8Array): Uint8Array {
    let body = from;
    const pieces = this.#waiting.filter((piece) => piece.id === id);
    for (const { at, bytes } of pieces.sort((a, b) => a.at - b.at))
      if (at <= body.length) body = join(body, at, bytes);
      else void this.attempt(this.#read(id));
    this.#waiting = this.#waiting.filter(
      (piece) => piece.id !== id || piece.at > body.length,
    );
    return body;
  }

  /** Reads a message's text. If it has ended or is gone, the log will say so. */
  async #read(id: string): Promise<void> {
    if (this.#reading.has(id)) return;
    this.#reading.add(id);
    try {
      const { messages } = await this.conversation.call(
        "getMessages",
        { ids: [id] },
        { signal: this.signal },
      );
      if (messages[0]?.streaming) this.#add(id, 0, messages[0].body);
    } catch (error) {
      if (!isAccessLost(error)) throw error;
    } finally {
      this.#reading.delete(id);
    }
  }

  async #checkSilent(): Promise<void> {
    this.#checking = true;
    try {
      while (this.#bodies.size > 0 && !this.signal.aborted) {
        this.#heard.clear();
        await sleep(checkMillis, this.signal);
        for (const id of this.#bodies.keys())
          if (!this.#heard.has(id)) await this.#read(id);
      }
    } finally {
      this.#checking = false;
    }
  }
}

/** Returns a body with bytes that begin within it or at its end. */
function join(body: Uint8Array, at: number, bytes: Uint8Array): Uint8Array {
  if (at + bytes.length <= body.length) return body;
  const joined = new Uint8Array(at + bytes.length);
  joined.set(body);
  joined.set(bytes, at);
  return joined;
}
