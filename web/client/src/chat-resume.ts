import { encodeRequest, maxPayloadBytes } from "./frames.js";
import type { Chat, ChatsChanged } from "./gen/quorate_pb.js";
import type { Params } from "./requests.js";

/** The most peers that a request may name. */
const maxPeers = 1000;

/** What the next session needs to continue the chat watch without a reset. */
export class ChatResume {
  #cursor = "";
  /** The peer and its version by conversation; null marks a chat that is gone. Undefined: it waits for a reset. */
  #peers?: Map<string, [string, number] | null>;

  /** Prevents resuming until the next reset has arrived. */
  clear(): void {
    this.#peers = undefined;
  }

  noteEvent(
    event: Pick<ChatsChanged, "reset" | "cursor" | "gone" | "chats">,
  ): void {
    if (event.reset) this.#peers = new Map();
    this.#cursor = event.cursor;
    for (const conversation of event.gone) this.#peers?.set(conversation, null);
    for (const chat of event.chats) this.#peers?.delete(chat.conversation);
    this.add(event.chats);
  }

  /** Records the direct chats that are not known yet: a page may be older than an event. */
  add(chats: readonly Chat[]): void {
    const peers = this.#peers;
    if (!peers) return;
    for (const { conversation, peer, peerVersion } of chats)
      if (peer && !peers.has(conversation))
        peers.set(conversation, [peer, peerVersion]);
    if (peers.size > maxPeers) this.clear(); // only a reset refreshes all their titles
  }

  /** Returns the watch for a new session. It resumes if there is a cursor and all fits into a frame. */
  request(watch: Params<"watchChats">): Params<"watchChats"> {
    if (!this.#peers || !this.#cursor) return watch;
    const peers = Object.fromEntries(
      [...this.#peers.values()].filter((peer) => peer !== null),
    );
    const value = { ...watch, resume: this.#cursor, peers };
    const { length } = encodeRequest({ op: { case: "watchChats", value } });
    return length > maxPayloadBytes ? watch : value;
  }
}
