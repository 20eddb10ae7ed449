import type { Chat, ChatList, Client, Message } from "@quorate/client";
import { Cell } from "./cell.js";

/** What the user has begun to write in a conversation or a thread. */
export interface DraftState {
  /** Undefined until the user types on this device. */
  text?: string;
  /** The cluster's draft, as this device last read or wrote it. Undefined after a failed save. */
  saved?: string;
  /** The message that the text replies to. */
  replyTo?: Message;
  /** An edit in progress. `text` and `replyTo` wait until it ends. */
  edit?: { message: Message; text: string };
}

/** Keeps drafts while their composers come and go, and syncs those of chats with the cluster. */
export class Drafts {
  readonly #all = new Cell<ReadonlyMap<string, DraftState>>(new Map());
  readonly subscribe = this.#all.subscribe;
  /** The chats that the user has typed in: how many saves are pending, and the list entry last compared. */
  readonly #syncs = new Map<string, { saving: number; compared?: Chat }>();

  constructor(
    private readonly client: Client,
    private readonly chats: ChatList,
    private readonly report: (cause: unknown) => void,
  ) {
    chats.subscribe(() => {
      for (const id of this.#syncs.keys()) this.#pull(id).catch(report);
    });
  }

  get(conversation: string, thread: string): DraftState | undefined {
    return this.#all.get().get(`${thread} ${conversation}`);
  }

  update(conversation: string, thread: string, change: DraftState): void {
    const draft = { ...this.get(conversation, thread), ...change };
    if (!thread && draft.text !== undefined && !this.#syncs.has(conversation)) {
      const chat = this.chats.get(conversation);
      this.#syncs.set(conversation, { saving: 0, compared: chat });
      draft.saved = chat?.draft ?? "";
    }
    this.#all.set(
      new Map(this.#all.get()).set(`${thread} ${conversation}`, draft),
    );
  }

  /** Saves a chat's draft in the cluster, if the user has changed it. */
  async save(conversation: string): Promise<void> {
    const sync = this.#syncs.get(conversation);
    const { text, saved } = this.get(conversation, "") ?? {};
    if (!sync || !this.chats.get(conversation)) return;
    if (text !== saved) {
      this.update(conversation, "", { saved: text });
      sync.saving++;
      try {
        await this.client.call("setChats", {
          conversations: [conversation],
          draft: text,
        });
      } catch (cause) {
        this.update(conversation, "", { saved: undefined });
        this.report(cause);
      }
      sync.saving--;
    }
    this.#pull(conversation).catch(this.report);
  }

  /**
   * Takes another device's draft, unless the text has unsaved changes. It reads the draft again,
   * because a list entry may be older than this device's last save.
   */
  async #pull(conversation: string): Promise<void> {
    const sync = this.#syncs.get(conversation)!;
    const { text, saved } = this.get(conversation, "")!;
    const chat = this.chats.get(conversation);
    if (
      sync.saving > 0 ||
      text !== saved ||
      !chat ||
      chat.draft === text ||
      chat === sync.compared
    )
      return;
    sync.compared = chat;
    const { chats } = await this.client.call("listChats", {
      conversations: [conversation],
    });
    const draft = chats[0]?.draft;
    if (
      draft === undefined ||
      draft === text ||
      sync.compared !== chat ||
      this.get(conversation, "")!.text !== text
    )
      return;
    this.update(conversation, "", { text: draft, saved: draft });
    await this.#pull(conversation); // the list may have changed meanwhile
  }
}
