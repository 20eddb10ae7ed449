import { codeOf, type Code, type Message } from "@quorate/client";
import { Cell } from "../cell.js";
import { hasDisappeared } from "../lifetime.js";
import type { Session } from "../session.js";
import { sourceOf } from "../text.js";
import type { Content } from "./content.js";

/** An edit that the user has saved, and that the cluster has not acknowledged. */
export interface PendingEdit {
  conversation: string;
  /** The version that it replaces. */
  message: Message;
  text: string;
  /** Why it was refused. After `conflict`, `message` is the other version, and saving again replaces that. */
  failure?: { code: Code; message: string };
}

interface Item extends PendingEdit {
  content: Content;
  /** The texts of earlier saves, which may have arrived without an answer. */
  earlier: string[];
}

const maxEarlier = 10;

/** Like an outbox for edits: they survive a reload, and each message has at most one, the last. */
export class Edits extends Cell<readonly Item[]> {
  readonly #sending = new Map<string, AbortController>();
  #writing: Promise<unknown>;
  #closed = false;

  constructor(
    private readonly session: Pick<
      Session,
      "client" | "records" | "drafts" | "report"
    >,
  ) {
    super([]);
    this.#writing = this.#restore().catch(session.report);
  }

  save(edit: PendingEdit, content: Content): void {
    const old = this.#find(edit.message.id);
    const earlier = old ? [...old.earlier, old.text].slice(-maxEarlier) : [];
    const item = { ...edit, content, earlier };
    this.#replace(edit.message.id, item);
    void this.#deliver(item);
  }

  /** Forgets a message's edit. If it has already reached the cluster, it stays there. */
  cancel(id: string): void {
    if (this.#find(id)) this.#replace(id);
  }

  close(): void {
    this.#closed = true;
    for (const sending of this.#sending.values()) sending.abort();
  }

  #find(id: string): Item | undefined {
    return this.get().find(({ message }) => message.id === id);
  }

  async #restore(): Promise<void> {
    for (const item of (await this.session.records.get<Item[]>("edits")) ??
      []) {
      if (this.#closed || this.#find(item.message.id)) continue;
      if (hasDisappeared(this.session.client, item.message)) {
        this.#replace(item.message.id);
        continue;
      }
      this.set([...this.get(), item]);
      if (!item.failure) void this.#deliver(item);
    }
  }

  #replace(id: string, item?: Item): void {
    const { records, report } = this.session;
    const replace = (all: readonly Item[] = []) =>
      all.filter(({ message }) => message.id !== id).concat(item ?? []);
    this.#sending.get(id)?.abort();
    this.#sending.delete(id);
    this.set(replace(this.get()));
    // The record also has the edits of other tabs.
    this.#writing = this.#writing
      .then(async () => {
        const all = replace(await records.get<Item[]>("edits"));
        await records.set("edits", all.length > 0 ? all : undefined);
      })
      .catch(report);
  }

  async #deliver(item: Item): Promise<void> {
    const { client, drafts, report } = this.session;
    const { conversation, text, content, earlier } = item;
    const { id, thread } = item.message;
    const sending = new AbortController();
    const { signal } = sending;
    this.#sending.set(id, sending);
    const to = client.conversation(conversation);
    let { message } = item;
    let failure: Item["failure"];
    const reread = async () =>
      (message =
        (await to.call("getMessages", { ids: [id] }, { signal })).messages[0] ??
        message);
    const inComposer = () => {
      const edit = drafts.get(conversation, thread)?.edit;
      return edit?.message.id === id ? edit : undefined;
    };
    try {
      await drafts.load(conversation, thread);
      await to.edit(message, content, { signal }).catch(async (error) => {
        if (codeOf(error) !== "conflict") throw error;
        const present = sourceOf(await reread()) ?? "";
        if (present === text) return;
        if (!earlier.includes(present)) throw error;
        await to.edit(message, content, { signal });
      });
      // The user has typed on, and the next save needs the new version.
      if ((inComposer()?.text.trim() ?? text) !== text) await reread();
    } catch (error) {
      if (signal.aborted || client.error) return;
      const code = codeOf(error) ?? "invalid";
      failure = { code, message: (error as Error).message };
      report(error);
    }
    if (signal.aborted) return;
    this.#replace(id, failure && { ...item, message, failure });
    const edit = inComposer();
    if (!edit) return;
    const done = !failure && edit.text.trim() === text;
    drafts.update(conversation, thread, {
      edit: done ? undefined : { ...edit, message },
    });
  }
}
