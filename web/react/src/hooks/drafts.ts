import type { Chat, ChatList, Client, Message } from "@quorate/client";
import { Cell } from "./cell.js";
import type { LinkPreview } from "./compose/link-preview.js";
import type { MentionLabel } from "./compose/mention-text.js";
import type { LocalRecords } from "./local-records.js";

/** What the user has begun to write in a conversation or a thread. */
export interface DraftState {
  /** Undefined until the user types on this device. */
  text?: string;
  /** The cluster's draft, as this device last read or wrote it. Undefined if that is not known, as after a failed save. */
  saved?: string;
  /** When `saved` was written, by the cluster's clock, until the cluster acknowledges that. */
  savingMillis?: number;
  /** The message that the text replies to. */
  replyTo?: Message;
  /** An edit in progress. `text` and `replyTo` wait until it ends. */
  edit?: { message: Message; text: string };
  /** The mentions that the user has picked. Each counts while its label is in the text. */
  mentions?: readonly MentionLabel[];
  /** The link that was looked up. It has no preview if the user has dismissed that. */
  link?: { url: string; preview?: LinkPreview };
  /** The lifetime of the next message. */
  disappearSeconds?: number;
}

const keyOf = (conversation: string, thread: string) =>
  `draft ${thread} ${conversation}`;

/**
 * Keeps drafts while their composers come and go, and syncs the texts of chats with the cluster.
 * Each change is stored at once, since a page cannot count on any work while it unloads.
 */
export class Drafts {
  readonly #all = new Cell<ReadonlyMap<string, DraftState>>(new Map());
  readonly subscribe = this.#all.subscribe;
  /** The chats that the user has typed in: how many saves are pending, and the list entry last compared. */
  readonly #syncs = new Map<string, { saving: number; compared?: Chat }>();
  readonly #loads = new Map<string, Promise<void>>();
  /** A full store would otherwise be reported at each keystroke. */
  #failing = false;

  constructor(
    private readonly client: Client,
    private readonly chats: ChatList,
    private readonly records: LocalRecords,
    private readonly report: (cause: unknown) => void,
  ) {
    chats.subscribe(() => {
      for (const id of this.#syncs.keys()) this.#pull(id).catch(report);
    });
  }

  get(conversation: string, thread: string): DraftState | undefined {
    return this.#all.get().get(keyOf(conversation, thread));
  }

  /** Reads a draft from the store, once. It never rejects. */
  load(conversation: string, thread: string): Promise<void> {
    const key = keyOf(conversation, thread);
    let load = this.#loads.get(key);
    if (!load) {
      load = this.#restore(conversation, thread).catch(this.#fail);
      this.#loads.set(key, load);
    }
    return load;
  }

  update(conversation: string, thread: string, change: DraftState): void {
    void this.load(conversation, thread); // before the record is overwritten
    const draft = { ...change };
    if (!thread && draft.text !== undefined && !this.#syncs.has(conversation)) {
      const chat = this.chats.get(conversation);
      this.#syncs.set(conversation, { saving: 0, compared: chat });
      draft.saved = chat?.draft ?? "";
    }
    this.#show(conversation, thread, draft);
    this.#store(conversation, thread);
  }

  /** Saves a chat's draft in the cluster, if the user has changed it. */
  async save(conversation: string): Promise<void> {
    const sync = this.#syncs.get(conversation);
    const { text, saved } = this.get(conversation, "") ?? {};
    if (!sync || !this.chats.get(conversation)) return;
    if (text !== saved) {
      const savingMillis = this.client.serverMillis;
      this.update(conversation, "", { saved: text, savingMillis });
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
      if (--sync.saving === 0)
        this.update(conversation, "", { savingMillis: undefined });
    }
    this.#pull(conversation).catch(this.report);
  }

  #show(conversation: string, thread: string, change: DraftState): void {
    const draft = { ...this.get(conversation, thread), ...change };
    this.#all.set(
      new Map(this.#all.get()).set(keyOf(conversation, thread), draft),
    );
  }

  #store(conversation: string, thread: string): void {
    const draft = this.get(conversation, thread)!;
    const { text, saved, savingMillis, replyTo, edit } = draft;
    // An empty text matters while the cluster may still have the one that was sent.
    const unsaved = !thread && (text !== saved || savingMillis);
    const needed = text || unsaved || replyTo || edit || draft.disappearSeconds;
    this.records
      .set(keyOf(conversation, thread), needed ? draft : undefined)
      .then(() => (this.#failing = false), this.#fail);
  }

  readonly #fail = (cause: unknown): void => {
    if (!this.#failing) this.report(cause);
    this.#failing = true;
  };

  async #restore(conversation: string, thread: string): Promise<void> {
    const key = keyOf(conversation, thread);
    const stored = await this.records.get<DraftState>(key);
    if (!stored) return;
    const isOver = (message?: Message) =>
      (message?.disappearsMillis || Infinity) <= this.client.serverMillis;
    const expired = {
      ...(isOver(stored.replyTo) && { replyTo: undefined }),
      ...(isOver(stored.edit?.message) && { edit: undefined }),
    };
    // A page that unloads may save its text in the cluster without recording that.
    const saved = stored.saved === stored.text ? stored.saved : undefined;
    const meanwhile = this.get(conversation, thread);
    this.#show(conversation, thread, {
      ...stored,
      saved,
      ...expired,
      ...meanwhile,
    });
    if (meanwhile || Object.keys(expired).length > 0)
      this.#store(conversation, thread);
    if (thread || stored.text === undefined || this.#syncs.has(conversation))
      return;
    this.#syncs.set(conversation, { saving: 0 });
    this.#pull(conversation).catch(this.report);
  }

  /**
   * Takes another device's draft, unless the text has unsaved changes. It reads the draft again,
   * because a list entry may be older than this device's last save.
   */
  async #pull(conversation: string): Promise<void> {
    const sync = this.#syncs.get(conversation)!;
    const { text, saved, savingMillis = 0 } = this.get(conversation, "") ?? {};
    const chat = this.chats.get(conversation);
    if (
      sync.saving > 0 ||
      text !== saved ||
      !chat ||
      (chat.draft === text && !savingMillis) ||
      chat === sync.compared
    )
      return;
    sync.compared = chat;
    const {
      chats: [present],
    } = await this.client.call("listChats", { conversations: [conversation] });
    const stored = await this.records.get<DraftState>(keyOf(conversation, ""));
    if (
      !present ||
      sync.compared !== chat ||
      sync.saving > 0 ||
      this.get(conversation, "")!.text !== text
    )
      return;
    const { draft, draftMillis } = present;
    // The page was closed before its save had arrived.
    const lost = draft !== text && draftMillis < savingMillis;
    this.#show(conversation, "", {
      text: lost ? text : draft,
      saved: draft,
      savingMillis: undefined,
    });
    if (lost) return this.save(conversation);
    // A record with another text is that of another tab.
    if (stored?.text === text) this.#store(conversation, "");
    await this.#pull(conversation); // the list may have changed meanwhile
  }
}
