import {
  MemoryStore,
  textOf,
  type Attachment,
  type Draft,
  type Outbox,
  type Store,
} from "@quorate/client";
import { Cell } from "../cell.js";
import type { LocalRecords } from "../local-records.js";
import { readBytes, type FileContent } from "./content.js";
import { FileStore, type FileRecord } from "./file-store.js";
import { headBytes, looksLikePhoto } from "./metadata.js";
import {
  isPhoto,
  preparePhoto,
  renamed,
  type PreparedPhoto,
  type ScalePhoto,
} from "./photo.js";
import { maxStoredBytes, splitIntoMessages } from "./split.js";

/** A file that the user has attached, and that is not in the outbox yet. */
export interface PendingFile extends FileRecord {
  /**
   * `unstripped`: a photo whose position cannot be removed. It is sent only as the original.
   * `lost`: its content cannot be read, or was not stored before a reload. It can only be removed.
   */
  status: "recording" | "preparing" | "ready" | "unstripped" | "lost";
  content: FileContent;
  /** What is sent of a photo, unless it is the original. */
  prepared?: PreparedPhoto;
}

/** A voice message that grows. It is kept as far as it has been passed. */
export interface Recording {
  id: string;
  /** Replaces the content by a longer one with the same beginning. */
  update(content: FileContent, seconds: number): void;
  /** Lets it be sent, or drops it if it is empty. */
  finish(): void;
}

/** How many files a draft can have. */
export const maxPendingFiles = 100;

/** Files are not copied into a store in memory. They pass to the same user's next client here. */
const leftInMemory = new WeakMap<Store, [string, readonly PendingFile[]]>();

const newId = () =>
  Date.now().toString(36) + Math.random().toString(36).slice(2);

/** Reports whether a file can go to the outbox. */
export function isReady({ status, original }: PendingFile): boolean {
  return status === "ready" || (original && status !== "lost");
}

/** Reports whether a file needs more time, but no decision of the user. */
function isBusy(file: PendingFile): boolean {
  return !isReady(file) && ["preparing", "recording"].includes(file.status);
}

/** Returns what is uploaded of a file that is ready. */
export function outgoingFile(pending: PendingFile) {
  const { name, original, prepared, content } = pending;
  const changed = original ? undefined : prepared;
  const file = changed?.file ?? content;
  return {
    pending,
    file,
    size: file.size,
    name: changed ? renamed(name, file.type) : name,
    media: changed?.media ?? pending.media,
  };
}

function statusOf({ kind, type }: FileRecord): PendingFile["status"] {
  // A file without a type may be a photo too.
  return kind === "photo" || /^(application\/octet-stream)?$/.test(type)
    ? "preparing"
    : "ready";
}

function recordOf(file: PendingFile): FileRecord {
  const record: FileRecord & Partial<PendingFile> = { ...file };
  delete record.status;
  delete record.content;
  delete record.prepared;
  return record;
}

/** Keeps the files of all drafts, prepares their photos one at a time, and passes them to the outbox. */
export class PendingFiles {
  readonly all = new Cell<readonly PendingFile[]>([]);
  /** The thread and conversation of the draft that the last `add` would have overfilled. */
  readonly overflow = new Cell<string | undefined>(undefined);
  /** Without it, photos are only stripped. */
  scale?: ScalePhoto;
  readonly #files?: FileStore;
  /** The files that were attached or removed here. The store has no news of their content. */
  readonly #own = new Set<string>();
  /** The messages that were made or changed here, by id. The store has no news of them. */
  readonly #ownMessages = new Set<string>();
  #preparing = false;
  #lastMillis = 0;

  constructor(
    store: Store,
    records: LocalRecords,
    user: string,
    private readonly outbox: Outbox,
    private readonly isClosed: () => boolean,
    private readonly report: (cause: unknown) => void,
  ) {
    if (!(store instanceof MemoryStore)) {
      this.#files = new FileStore(records, (id) => store.get("unsent", id));
      return;
    }
    const [owner, left = []] = leftInMemory.get(store) ?? [];
    if (owner === user)
      this.all.set(
        left.map((one) =>
          one.status === "recording"
            ? { ...one, status: one.size ? "ready" : "lost" }
            : one,
        ),
      );
    this.all.subscribe(
      () => isClosed() || leftInMemory.set(store, [user, this.all.get()]),
    );
  }

  /** Returns the files of a draft, without those that the user has sent. */
  of(conversation: string, thread: string): PendingFile[] {
    return this.all
      .get()
      .filter(
        (one) =>
          one.conversation === conversation &&
          one.thread === thread &&
          !one.message,
      );
  }

  /** Attaches all of the files, or none if they are too many. */
  add(conversation: string, thread: string, added: Attachment[]): void {
    const before = this.of(conversation, thread);
    const tooMany = before.length + added.length > maxPendingFiles;
    this.overflow.set(tooMany ? `${thread} ${conversation}` : undefined);
    if (tooMany) return;
    const original = before.some((one) => one.original);
    const files = added.map((attachment): PendingFile => {
      const { file, name, media }: Exclude<Attachment, FileContent> =
        "file" in attachment ? attachment : { file: attachment };
      const { type, size } = file;
      const label = name || file.name || "file";
      const photo = isPhoto(label, type);
      const record: FileRecord = {
        id: newId(),
        conversation,
        thread,
        name: label,
        type,
        size,
        media,
        kind: photo ? "photo" : type.startsWith("video/") ? "video" : "file",
        original: photo && original,
        stored: false,
      };
      return { ...record, status: statusOf(record), content: file };
    });
    this.#insert(files);
    for (const { id, content, size } of files)
      if (size <= maxStoredBytes) this.#write(id, content, 0, {});
    void this.#prepare();
  }

  /** Attaches a voice message while it is recorded. */
  record(conversation: string, thread: string, first: FileContent): Recording {
    const id = newId();
    const { name = "voice", type } = first;
    this.#insert([
      {
        ...{ id, conversation, thread, name, type, size: 0, content: first },
        kind: "voice",
        status: "recording",
        original: false,
        stored: false,
      },
    ]);
    return {
      id,
      update: (content, seconds) => {
        const before = this.#find(id);
        if (!before) return;
        const grown = { size: content.size, media: { seconds } };
        this.#patch([id], { ...grown, content });
        this.#write(id, content, before.stored ? before.size : 0, grown);
      },
      finish: () => {
        if (!this.#find(id)?.size) return this.remove(id);
        this.#patch([id], { status: "ready" });
        this.#flush();
      },
    };
  }

  /** Removes a file. If it was the last of a message that the user has sent, the caption goes alone. */
  remove(id: string): void {
    const file = this.#find(id);
    if (!file) return;
    this.#drop([file]);
    this.#sweep();
    const { message, conversation } = file;
    if (message && this.#filesOf(message.id).length === 0)
      this.#sendTexts(conversation, [
        ...(textOf(message.draft) ? [message.draft] : []),
        ...(message.later ?? []),
      ]);
    this.#flush();
  }

  /** Chooses whether photos are sent unchanged. */
  setOriginal(ids: readonly string[], original: boolean): void {
    const photos = ids.filter((id) => this.#find(id)?.kind === "photo");
    this.#save(this.#patch(photos, { original }));
    this.#flush();
  }

  /** Sends a draft's files as soon as all are ready. Returns false if it has none. */
  send(conversation: string, thread: string, draft: Draft): boolean {
    const ids = this.of(conversation, thread).map(({ id }) => id);
    if (ids.length === 0) return false;
    const message = { id: this.#newClientId(), draft: { ...draft, thread } };
    this.#ownMessages.add(message.id);
    for (const [index, id] of ids.entries()) {
      const clientId = `${message.id}-${String(index).padStart(3, "0")}`;
      this.#patch([id], { message, clientId });
    }
    this.#flush();
    this.#save(ids.flatMap((id) => this.#find(id) ?? []));
    return true;
  }

  /** Sends a text, after the files that the user has sent before and that are still being prepared. */
  sendText(conversation: string, thread: string, draft: Draft): void {
    const last = this.#messages()
      .filter(
        (files) =>
          files[0]!.conversation === conversation &&
          files[0]!.thread === thread &&
          (files.some(isBusy) || files.every(isReady)),
      )
      .at(-1);
    if (!last) return this.#sendTexts(conversation, [draft]);
    this.#setLater(last, [
      ...(last[0]!.message!.later ?? []),
      { ...draft, clientId: this.#newClientId() },
    ]);
  }

  /** Takes over what an earlier run or another tab has attached, and drops what they have sent or removed. */
  async refresh(): Promise<void> {
    const files = this.#files;
    const index = await files?.read().catch(this.report);
    if (files && index) {
      const removed = new Set(index.removed.map(({ id }) => id));
      const byId = new Map(this.all.get().map((one) => [one.id, one]));
      for (const id of removed) byId.delete(id);
      for (const record of index.files) {
        const known = byId.get(record.id);
        const { message, original, clientId } = record;
        const isOwn = (id = "") => this.#ownMessages.has(id);
        // Another tab has sent it while it was being prepared.
        if (known && message && !isOwn(message.id) && !isOwn(known.message?.id))
          byId.set(record.id, { ...known, message, original, clientId });
        if (
          this.#own.has(record.id) ||
          (known?.size === record.size && known.stored === record.stored)
        )
          continue;
        byId.set(record.id, {
          ...record,
          status: record.stored ? statusOf(record) : "lost",
          content: files.open(record),
        });
      }
      if (byId.size > 0 || this.all.get().length > 0)
        this.all.set([...byId.values()]);
      if (index.removed.some(({ size }) => size)) this.#sweep();
    }
    this.#flush();
    void this.#prepare();
  }

  /** Returns an id that sorts after the messages that the user has sent so far. */
  #newClientId(): string {
    const queued = parseInt(this.outbox.unsent.at(-1)?.clientId ?? "", 16) || 0;
    this.#lastMillis = Math.max(Date.now(), this.#lastMillis + 1, queued + 1);
    const time = this.#lastMillis.toString(16).padStart(12, "0");
    return `${time}-${Math.random().toString(36).slice(2, 14)}`;
  }

  #find(id: string): PendingFile | undefined {
    return this.all.get().find((one) => one.id === id);
  }

  #filesOf(message: string): PendingFile[] {
    return this.all.get().filter((one) => one.message?.id === message);
  }

  /** Returns the files of each message that the user has sent, oldest first. */
  #messages(): PendingFile[][] {
    const ids = new Set(this.all.get().flatMap((one) => one.message?.id ?? []));
    return [...ids].map((id) => this.#filesOf(id));
  }

  #setLater(files: readonly PendingFile[], later: readonly Draft[]): void {
    const message = { ...files[0]!.message!, later };
    const ids = files.map(({ id }) => id);
    this.#ownMessages.add(message.id);
    this.#save(this.#patch(ids, { message }));
  }

  #sendTexts(conversation: string, drafts: readonly Draft[]): void {
    for (const { clientId, ...draft } of drafts)
      this.outbox.send(conversation, draft, { clientId }).catch(this.report);
  }

  #insert(files: PendingFile[]): void {
    for (const { id } of files) this.#own.add(id);
    this.all.set([...this.all.get(), ...files]);
    this.#save(files);
  }

  /** Changes files in memory, and returns them. */
  #patch(ids: readonly string[], change: Partial<PendingFile>): PendingFile[] {
    this.all.set(
      this.all
        .get()
        .map((one) => (ids.includes(one.id) ? { ...one, ...change } : one)),
    );
    return this.all.get().filter(({ id }) => ids.includes(id));
  }

  /** The outbox may read files that go unchanged from the store, until the message `clientId` is sent. */
  #drop(files: readonly PendingFile[], clientId?: string): void {
    const ids = files.map(({ id }) => id);
    for (const id of ids) this.#own.add(id);
    this.overflow.set(undefined);
    this.all.set(this.all.get().filter(({ id }) => !ids.includes(id)));
    this.#files
      ?.remove(files.map(({ id, size }) => ({ id, size, clientId })))
      .catch(this.report);
  }

  #save(files: readonly PendingFile[]): void {
    if (files.length > 0)
      this.#files?.save(files.map(recordOf)).catch(this.report);
  }

  /** `written` describes a recording as far as this write goes. It may have grown by the end. */
  #write(
    id: string,
    content: FileContent,
    from: number,
    written: Partial<FileRecord>,
  ): void {
    const files = this.#files;
    const write = async (files: FileStore) => {
      await files.write(id, content, from, () => !!this.#find(id));
      const file = this.#find(id);
      if (!file) return;
      await files.save([{ ...recordOf(file), ...written, stored: true }]);
      // A change during that write was saved as not stored.
      const changed = !file.stored && this.#find(id) !== file;
      const patched = this.#patch([id], { stored: true });
      if (changed && file.status !== "recording") this.#save(patched);
    };
    if (files)
      write(files).catch((error) => {
        this.#patch([id], { stored: false });
        this.report(error);
      });
  }

  #sweep(): void {
    this.#files?.sweep().catch(this.report);
  }

  /** Works through the photos, first those that the user has sent. One decoded photo may take 400 MB. */
  async #prepare(): Promise<void> {
    if (this.#preparing) return;
    this.#preparing = true;
    while (!this.isClosed()) {
      const left = this.all.get().filter((one) => one.status === "preparing");
      const file = left.find(({ message }) => message) ?? left[0];
      if (!file) break;
      const change = await this.#inspect(file).catch(() => ({
        status: "lost" as const,
      }));
      // Another tab may have sent the message meanwhile.
      if (this.#patch([file.id], change)[0]?.message) await this.refresh();
    }
    this.#preparing = false;
  }

  async #inspect({
    kind,
    content,
  }: PendingFile): Promise<Partial<PendingFile>> {
    if (
      kind !== "photo" &&
      !looksLikePhoto(await readBytes(content, 0, headBytes))
    )
      return { status: "ready" };
    const prepared = await preparePhoto(content, this.scale);
    const status = prepared ? "ready" : "unstripped";
    return { kind: "photo", status, prepared };
  }

  /** Passes messages to the outbox in their order. One that needs the user's decision holds up no other. */
  #flush(): void {
    if (this.isClosed()) return;
    const blocked = new Set<string>();
    for (const files of this.#messages()) {
      const { conversation, thread, message } = files[0]!;
      const key = `${thread} ${conversation}`;
      if (files.some(isBusy)) blocked.add(key);
      if (blocked.has(key)) continue;
      const { id, later = [] } = message!;
      if (files.every(isReady)) this.#deliver(files);
      // Only one tab may let the texts go ahead.
      else if (later.length > 0 && this.#ownMessages.has(id))
        this.#setLater(files, []);
      else continue;
      this.#sendTexts(conversation, later);
    }
  }

  #deliver(files: PendingFile[]): void {
    const { conversation, message } = files[0]!;
    // A long caption goes alone. Files that an earlier release stored have no id.
    const captionId = files[0]!.clientId && message!.id;
    const outgoing = files.map(outgoingFile);
    for (const { draft, files } of splitIntoMessages(
      message!.draft,
      outgoing,
    )) {
      const before = this.outbox.unsent;
      const clientId = files[0] ? files[0].pending.clientId : captionId;
      void this.outbox
        .send(conversation, draft, { files, clientId })
        .then(() => this.#sweep(), this.report);
      const pending = files.map((one) => one.pending);
      const ids = pending.map(({ id }) => id);
      // The outbox rejects a malformed draft without taking it.
      if (this.outbox.unsent === before)
        this.#save(this.#patch(ids, { message: undefined }));
      else this.#drop(pending, this.outbox.unsent.at(-1)?.clientId);
    }
  }
}
