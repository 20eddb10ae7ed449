import {
  MessageType,
  type Client,
  type LogEntry,
  type Media,
  type Message,
} from "@quorate/client";
import { useCallback, useMemo, useSyncExternalStore } from "react";
import { Cell } from "../cell.js";
import { useLogEntries } from "../log.js";
import { useClient } from "../provider.js";
import { subscribeToNothing, useResource } from "../resource.js";

/** A photo of a conversation. */
export interface Photo {
  /** Unique among the conversation's photos. */
  key: string;
  media: Media;
  message: Message;
}

/** A stretch of a conversation's photos, oldest first. */
export interface Photos {
  photos: readonly Photo[];
  /** Adds older photos, if there are any and none are on their way. */
  loadOlder: () => void;
  loadNewer: () => void;
  /** Why the last load has failed. */
  error?: Error;
}

type Direction = "older" | "newer";

const searchLimit = 50;
const historyLimit = 200;

function photosOf(message: Message): Photo[] {
  return message.elements.flatMap(({ what }, i) =>
    what.case === "image"
      ? [{ key: `${message.id} ${i}`, media: what.value, message }]
      : [],
  );
}

/** The messages with photos around one. */
class PhotoMessages extends Cell<{ messages: Message[]; error?: Error }> {
  readonly #closed = new AbortController();
  /** The directions that are loading or have ended. */
  readonly #busy = new Set<Direction>();
  #after = "";
  /** Set if there are too many newer photos for one search, which would return the newest first. */
  #nextSeq?: bigint;

  constructor(
    private readonly client: Client,
    private readonly conversation: string,
    private readonly start: Message,
  ) {
    super({ messages: [start] });
  }

  close(): void {
    this.#closed.abort();
  }

  /** Reads until it has found a photo, since a page may be empty although more follow. */
  async load(direction: Direction): Promise<void> {
    // A message inside a merged forward has no id, and no place in this conversation.
    if (this.#busy.has(direction) || !this.start.id) return;
    this.#busy.add(direction);
    try {
      for (let found = false; !found;) {
        const [page, more] = await (direction === "older"
          ? this.#older()
          : this.#newer());
        const { messages } = this.get();
        const added = page.filter(
          (one) =>
            (direction === "older"
              ? one.seq < this.start.seq
              : one.seq > this.start.seq) && photosOf(one).length > 0,
        );
        found = added.length > 0;
        if (found)
          this.set({
            messages: [...messages, ...added].sort((a, b) =>
              Number(a.seq - b.seq),
            ),
          });
        if (!more) return;
      }
    } catch (error) {
      if (!this.#closed.signal.aborted)
        this.set({ ...this.get(), error: error as Error });
    }
    this.#busy.delete(direction);
  }

  /** Drops what was recalled, deleted or cleared. */
  apply({ what }: LogEntry): void {
    if (!this.start.id) return;
    const { messages } = this.get();
    const left = messages.filter(
      ({ id, seq }) =>
        !(what.case === "recalled" && what.value.id === id) &&
        !(what.case === "hidden" && what.value.seqs.includes(seq)) &&
        !(what.case === "cleared" && seq <= what.value.uptoSeq),
    );
    if (left.length < messages.length) this.set({ messages: left });
  }

  /** Drops the opened message if it was recalled before the log was followed. */
  async checkStart(): Promise<void> {
    const { id } = this.start;
    if (!id) return;
    const page = await this.client
      .conversation(this.conversation)
      .call("getMessages", { ids: [id] }, { signal: this.#closed.signal })
      .catch(() => undefined);
    if (page?.messages[0]?.recalled)
      this.set({
        messages: this.get().messages.filter((one) => one.id !== id),
      });
  }

  #search(range: {
    sinceMillis?: bigint;
    untilMillis?: bigint;
    after?: string;
  }) {
    const { conversation } = this;
    return this.client.call(
      "searchMessages",
      {
        conversation,
        types: [MessageType.IMAGE],
        limit: searchLimit,
        ...range,
      },
      { signal: this.#closed.signal },
    );
  }

  async #older(): Promise<[Message[], boolean]> {
    const { messages, next } = await this.#search({
      untilMillis: this.start.timestampMillis,
      after: this.#after,
    });
    this.#after = next;
    return [messages, next !== ""];
  }

  async #newer(): Promise<[Message[], boolean]> {
    if (!this.#nextSeq) {
      const { messages, next } = await this.#search({
        sinceMillis: this.start.timestampMillis,
      });
      if (!next) return [messages, false];
      this.#nextSeq = this.start.seq;
    }
    const { messages, more, nextSeq } = await this.client
      .conversation(this.conversation)
      .history(
        { fromSeq: this.#nextSeq, oldestFirst: true, limit: historyLimit },
        { signal: this.#closed.signal },
      );
    this.#nextSeq = nextSeq;
    return [messages, more];
  }
}

/** Browses a conversation's photos. It begins with those of `start`, which must keep its identity. */
export function usePhotos(conversation: string, start?: Message): Photos {
  const client = useClient();
  const loader = useResource(
    useCallback(() => {
      const found = start && new PhotoMessages(client, conversation, start);
      return { found, close: () => found?.close() };
    }, [client, conversation, start]),
  )?.found;
  useLogEntries(
    conversation,
    (entry) => loader?.apply(entry),
    () => void loader?.checkStart(),
  );
  const state = useSyncExternalStore(
    loader?.subscribe ?? subscribeToNothing,
    () => loader?.get(),
  );
  const messages = state?.messages;
  return {
    photos: useMemo(
      () => (messages ?? (start ? [start] : [])).flatMap(photosOf),
      [messages, start],
    ),
    loadOlder: useCallback(() => void loader?.load("older"), [loader]),
    loadNewer: useCallback(() => void loader?.load("newer"), [loader]),
    error: state?.error,
  };
}
