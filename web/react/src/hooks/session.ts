import {
  ChatList,
  EndReason,
  MemoryStore,
  Outbox,
  People,
  QuorateError,
  isNeedlessMark,
  type Client,
  type Store,
  type Timeline,
} from "@quorate/client";
import { CallManager } from "./calls/call-manager.js";
import { Cell } from "./cell.js";
import { Edits } from "./compose/edits.js";
import { repairQuotes } from "./compose/quotes.js";
import { Drafts, isLostDraft } from "./drafts.js";
import { LinkCache } from "./link-cache.js";
import { LocalRecords } from "./local-records.js";
import { PendingFiles } from "./media/pending-files.js";
import { ThumbnailCache } from "./thumbnail-cache.js";
import { UnsentWorkList } from "./unsent-work-list.js";
import { viewStore } from "./view-store.js";
import { PendingWrites } from "./pending-writes.js";
import { PeopleWatcher } from "./people-watcher.js";
import { RightsCache } from "./people/rights-watch.js";
import { UserLog } from "./people/user-log.js";
import { warnBeforeUnload } from "./unload-warning.js";

/** Reports whether a client has ended because it got another user's token. */
function isWrongUser(error: unknown): error is QuorateError {
  return error instanceof QuorateError && error.op === "user.check";
}

/** Reports whether a client has ended in a way that must hide the user's chats: somebody else may be using the device now. */
export function isSignedOut(error: unknown): boolean {
  return (
    isWrongUser(error) ||
    (error instanceof QuorateError &&
      ![EndReason.UNSPECIFIED, EndReason.TOKEN_EXPIRED].includes(error.ended))
  );
}

/** What all hooks under one provider share. */
export class Session {
  /** For the chat list and the timelines. */
  readonly store: Store;
  readonly records: LocalRecords;
  readonly chats: ChatList;
  readonly outbox: Outbox;
  readonly people: PeopleWatcher;
  readonly userLog: UserLog;
  readonly rights: RightsCache;
  readonly calls: CallManager;
  readonly links: LinkCache;
  readonly thumbnails: ThumbnailCache;
  readonly drafts: Drafts;
  readonly edits: Edits;
  readonly pendingFiles: PendingFiles;
  readonly unsentWork: UnsentWorkList;
  /** The timelines that `useMessages` shows, by their thread, a space and their conversation. */
  readonly openLists = new Map<string, Timeline>();
  readonly writes = new PendingWrites();
  /** How many forwards are running. They are not stored. */
  readonly forwards = new Cell(0);
  /** The latest failure of an action or of background work. */
  readonly error = new Cell<Error | undefined>(undefined);
  /** The id of the thread that the user has last followed or unfollowed on this device. */
  readonly threadFollowed = new Cell("");
  readonly #stopWarning: () => void;
  readonly #stopListening: () => void;
  #closed = false;

  constructor(
    readonly client: Client,
    readonly user: string,
    store: Store,
    private readonly onError: (error: Error) => void,
  ) {
    client.expectUser(user);
    const isClosed = () => this.#closed || !!client.error;
    this.store = viewStore(store, isClosed);
    this.records = new LocalRecords(client, store, isClosed);
    this.chats = new ChatList(client, { store: this.store });
    this.drafts = new Drafts(client, this.chats, this.records, this.report);
    this.edits = new Edits(this);
    this.outbox = new Outbox(client, store, { keepCalls: false });
    repairQuotes(client, this.outbox);
    this.pendingFiles = new PendingFiles(
      store,
      this.records,
      user,
      this.outbox,
      isClosed,
      this.report,
    );
    this.unsentWork = new UnsentWorkList(this);
    this.#stopWarning = warnBeforeUnload(this, !(store instanceof MemoryStore));
    this.people = new PeopleWatcher(new People(client));
    this.userLog = new UserLog(client, this.report);
    this.rights = new RightsCache(this);
    this.calls = new CallManager(this);
    this.links = new LinkCache(client);
    this.thumbnails = new ThumbnailCache(client, this.store);
    for (const view of [this.chats, this.outbox, this.people.view])
      view.on("error", this.report);
    const ended = (error?: Error) => {
      if (isWrongUser(error)) onError(error);
    };
    this.#stopListening = client.on("ended", ended);
    ended(client.error);
  }

  /** Reports a failure that no caller handles. Calls fail in bulk when the client ends, which `useConnection` reports once. */
  readonly report = (cause: unknown): void => {
    if (this.#closed || this.client.error) return;
    if (isLostDraft(cause) || isNeedlessMark(cause)) return;
    const error = cause instanceof Error ? cause : new Error(String(cause));
    this.error.set(error);
    this.onError(error);
  };

  close(): void {
    this.#closed = true;
    this.#stopWarning();
    this.#stopListening();
    this.userLog.close();
    this.rights.close();
    this.calls.close();
    this.drafts.close();
    this.edits.close();
    for (const view of [this.chats, this.outbox, this.people]) view.close();
  }
}
