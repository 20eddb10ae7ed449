import type { Draft } from "./content.js";
import type { Code } from "./errors.js";
import type { Chat, Media, Message, Totals } from "./gen/quorate_pb.js";

/** A user of an app. */
export interface Owner {
  app: string;
  user: string;
}

/** What every record has. */
export interface Owned {
  /** Who has written it, if the client knew. A store must keep it. */
  owner?: Owner;
}

/** Describes a file of an unsent message. */
export interface UnsentFile {
  name: string;
  type: string;
  size: number;
  /** Used where the node cannot read these from the content. */
  media?: Partial<Pick<Media, "width" | "height" | "seconds">>;
}

/** A message that the cluster has not acknowledged. */
export interface Unsent {
  /** Its `clientId` as a message. Later ones have higher ids. */
  clientId: string;
  conversation: string;
  draft: Draft;
  /** They are uploaded, and added to the elements of the draft. */
  files?: UnsentFile[];
  /** When the user sent it. */
  millis: number;
  /** Why it was refused. Only `Outbox.retry` sends it again. */
  failure?: { code: Code; message: string };
}

/** What one device has changed about a conversation's messages. */
export interface LocalChanges {
  inserted: Message[];
  /** Ids of messages. */
  hidden: string[];
  /** The id of a message, and its note. */
  notes: [string, unknown][];
}

/** What a store holds: the record of each table. */
export interface Tables {
  /**
   * The top of the list of chats, under the key "list". A `LocalTimeline` keeps `local` under "local " and its conversation,
   * and an `Outbox` keeps `bytes` under keys that start with "file ". The React kit keeps `kit`, such as a draft, under keys
   * that start with "kit ". They share the table because apps' own stores have only these three.
   */
  chats: Owned & {
    chats: Chat[];
    totals?: Totals;
    local?: LocalChanges;
    bytes?: Uint8Array;
    kit?: unknown;
  };
  /** The newest messages of a conversation, by conversation. They reflect its log up to `offset`. */
  timelines: Owned & { messages: Message[]; more: boolean; offset?: bigint };
  /** By `clientId`. */
  unsent: Owned & Unsent;
}

/**
 * Keeps one user's data between runs. Records are plain data with `bigint` and `Uint8Array`, as
 * `structuredClone` copies it. Each write is atomic, and calls take effect in their order.
 */
export interface Store {
  get<T extends keyof Tables>(
    table: T,
    key: string,
  ): Promise<Tables[T] | undefined>;
  /** Returns all records of a table, by ascending key. */
  all<T extends keyof Tables>(table: T): Promise<Tables[T][]>;
  put<T extends keyof Tables>(
    table: T,
    key: string,
    record: Tables[T],
  ): Promise<void>;
  delete(table: keyof Tables, key: string): Promise<void>;
  /** Forgets everything, as after a sign-out. */
  clear(): Promise<void>;
}
