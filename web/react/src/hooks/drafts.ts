import type { Message } from "@quorate/client";
import { Cell } from "./cell.js";

/** What the user has begun to write in a conversation or a thread. */
export interface DraftState {
  /** Undefined until the user types on this device. */
  text?: string;
  /** The text that was last sent to the cluster as the draft. */
  saved?: string;
  /** The message that the text replies to. */
  replyTo?: Message;
  /** An edit in progress. `text` and `replyTo` wait until it ends. */
  edit?: { message: Message; text: string };
}

/** Keeps drafts while their composers come and go. */
export class Drafts {
  readonly #all = new Cell<ReadonlyMap<string, DraftState>>(new Map());
  readonly subscribe = this.#all.subscribe;

  get(conversation: string, thread: string): DraftState | undefined {
    return this.#all.get().get(`${thread} ${conversation}`);
  }

  update(conversation: string, thread: string, change: DraftState): void {
    const draft = { ...this.get(conversation, thread), ...change };
    this.#all.set(
      new Map(this.#all.get()).set(`${thread} ${conversation}`, draft),
    );
  }
}
