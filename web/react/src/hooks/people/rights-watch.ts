import {
  CallState,
  Preset,
  Role,
  codeOf,
  communityOf,
  type ChatList,
  type Client,
  type Info,
  type LogEntry,
} from "@quorate/client";
import { Cell } from "../cell.js";
import { followLog, isNoAccess } from "../follow-log.js";
import type { LocalRecords } from "../local-records.js";
import { Rights, type Standing } from "./rules.js";
import type { UserLog } from "./user-log.js";

/** What a watch needs of the session. */
interface Source {
  client: Client;
  user: string;
  chats: ChatList;
  userLog: UserLog;
  records: LocalRecords;
  report: (error: unknown) => void;
}

/** How long a watch outlives its last listener, so that a toolbar that comes and goes causes no request. */
const lingerMillis = 2000;
/** How far back the first load looks for what only the log tells. */
const recentEntries = 200n;
const retryMillis = 5000;
/** A longer timeout would fire at once. */
const maxTimeoutMillis = 2 ** 31 - 1;

/** Keeps one user's rights in one conversation current. */
class RightsWatch extends Cell<Rights> {
  #standing: Standing = {};
  /** A room stores no members, so only its log tells of a mute. */
  #roomMute = 0;
  #loads = 0;
  #following?: AbortController;
  #timer?: ReturnType<typeof setTimeout>;
  #retry?: ReturnType<typeof setTimeout>;
  readonly #stops: (() => void)[];

  constructor(
    private readonly source: Source,
    private readonly conversation: string,
    initial: Rights,
  ) {
    super(initial);
    const { client, chats, userLog } = source;
    const group = communityOf(conversation) ?? conversation;
    const notePeer = () => {
      const { peerErased = false } = chats.get(conversation) ?? this.#standing;
      if (peerErased !== !!this.#standing.peerErased)
        this.#update({ peerErased });
    };
    notePeer();
    this.#stops = [
      chats.subscribe(notePeer),
      client.on("ended", () => this.#update({})),
      userLog.subscribe((what) => {
        const { info, excluded } = this.#standing;
        if (!what) {
          if (excluded) this.#follow();
          else if (info?.policy?.preset === Preset.PAIR) void this.#load();
        } else if (what.case === "joined") {
          if (what.value.conversation === group) this.#follow();
        } else if (
          what.case === "contactChanged" &&
          info?.policy?.preset === Preset.PAIR &&
          info.members.includes(what.value.user)
        )
          void this.#load();
      }),
    ];
    if (client.error) this.#update({});
    else this.#follow();
  }

  close(): void {
    this.#following?.abort();
    clearTimeout(this.#timer);
    clearTimeout(this.#retry);
    for (const stop of this.#stops) stop();
  }

  /** A topic takes its ranks and some of its mutes from its community. */
  #follow(): void {
    const { client, report } = this.source;
    this.#following?.abort();
    const { signal } = (this.#following = new AbortController());
    const load = () => void (signal.aborted || this.#load());
    for (const log of [this.conversation, communityOf(this.conversation)])
      if (log)
        void followLog(client, log, signal, load, (entry) => {
          if (log === this.conversation) this.#note(entry);
          if (this.#concerns(entry)) load();
        })
          .catch(report)
          .then(load);
  }

  #concerns({ what }: LogEntry): boolean {
    const { user } = this.source;
    switch (what.case) {
      case "updated":
      case "policyChanged":
      case "disappearingSet":
        return true;
      case "roleChanged":
        return what.value.user === user;
      case "muted":
      case "unmuted":
      case "membersChanged":
      case "banned":
        // A mute without users is that of the whole conversation.
        return what.value.users.length === 0 || what.value.users.includes(user);
      default:
        return false;
    }
  }

  #note(entry: LogEntry): void {
    this.#noteRoomMute(entry);
    const { info, role } = this.get();
    if (
      !info?.policy?.slowSeconds ||
      role >= Role.MANAGER ||
      !this.#isSend(entry)
    )
      return;
    const lastSent = Number(entry.timestampMillis);
    this.#update({ lastSent });
    this.source.records
      .set(this.#lastSentKey, lastSent)
      .catch(this.source.report);
  }

  /** The device keeps the last send, because the log does not say whether slow mode was on before a change of the policy. */
  get #lastSentKey(): string {
    return `last sent ${this.conversation}`;
  }

  #noteRoomMute({ what }: LogEntry): void {
    if (
      (what.case === "muted" || what.case === "unmuted") &&
      what.value.users.includes(this.source.user)
    )
      this.#roomMute =
        what.case === "muted" ? Number(what.value.untilMillis) || Infinity : 0;
  }

  #isSend({ what, actor }: LogEntry): boolean {
    const { user } = this.source;
    return what.case === "message"
      ? what.value.from === user && !what.value.call
      : what.case === "callStep" &&
          what.value.state === CallState.RINGING &&
          actor === user;
  }

  async #load(): Promise<void> {
    const { client, user, records } = this.source;
    const { signal } = this.#following!;
    const load = ++this.#loads;
    const talk = client.conversation(this.conversation);
    const outdated = () => signal.aborted || load !== this.#loads;
    const found: Standing = { member: undefined, excluded: undefined };
    clearTimeout(this.#retry);
    try {
      const info = await talk.call(
        "getConversation",
        { members: 2 },
        { signal },
      );
      found.info = info;
      const peer = info.members.find((one) => one !== user);
      const [{ members }, others] = await Promise.all([
        talk.call("getMembers", { users: [user] }, { signal }),
        info.policy?.preset === Preset.PAIR && peer
          ? client.call("getPeople", { users: [peer] }, { signal })
          : undefined,
      ]);
      const member = (found.member = members[0]);
      found.blocked = others?.people[0]?.contact?.blocked;
      const slow = info.policy?.slowSeconds;
      const [logged, stored] = await Promise.all([
        !this.#standing.info && (!member || slow)
          ? this.#readRecent(info, signal)
          : 0,
        slow ? records.get<number>(this.#lastSentKey).catch(() => 0) : 0,
      ]);
      found.lastSent = Math.max(
        logged ?? 0,
        stored ?? 0,
        this.#standing.lastSent ?? 0,
      );
      const until = member ? Number(member.mutedUntilMillis) : this.#roomMute;
      found.mutedUntil = until < 0 ? Infinity : until;
    } catch (error) {
      if (outdated() || client.error) return;
      // The cluster still decides, so a failure only leaves the rights as they were.
      if (!isNoAccess(error)) {
        this.#retry = setTimeout(() => void this.#load(), retryMillis);
        return;
      }
      const code = codeOf(error);
      found.excluded =
        code === "not_member"
          ? "notMember"
          : code === "forbidden"
            ? "banned"
            : "gone";
    }
    if (!outdated()) this.#update(found);
  }

  /** Notes a mute in a room, and returns the time of the user's last message under the present policy. */
  async #readRecent(
    { id, lastOffset }: Info,
    signal: AbortSignal,
  ): Promise<number | undefined> {
    const after = lastOffset > recentEntries ? lastOffset - recentEntries : 0n;
    const batch = await this.source.client
      .call(
        "readLog",
        { log: { conversation: id }, after, limit: 1000 },
        { signal },
      )
      .catch(() => undefined); // retention may have trimmed it
    let lastSent: number | undefined;
    for (const entry of batch?.entries ?? []) {
      this.#noteRoomMute(entry);
      if (entry.what.case === "policyChanged") lastSent = undefined;
      else if (this.#isSend(entry)) lastSent = Number(entry.timestampMillis);
    }
    return lastSent;
  }

  #update(change: Standing): void {
    const { client, user } = this.source;
    this.#standing = { ...this.#standing, ...change };
    if (client.error) this.#standing.excluded = "signedOut";
    const rights = new Rights(user, this.#standing, () => client.serverMillis);
    const { info, mutedUntil = 0, lastSent = 0 } = this.#standing;
    const waits = [
      mutedUntil,
      lastSent + (info?.policy?.slowSeconds ?? 0) * 1000,
    ]
      .map((end) => end - client.serverMillis)
      .filter((wait) => wait > 0);
    clearTimeout(this.#timer);
    if (waits.length > 0)
      this.#timer = setTimeout(
        () => this.#update({}),
        Math.min(...waits, maxTimeoutMillis),
      );
    this.set(rights);
  }
}

/** Shares one watch for each conversation among all components. */
export class RightsCache {
  readonly #unknown: Rights;
  readonly #entries = new Map<
    string,
    {
      watch: RightsWatch;
      listeners: number;
      timer?: ReturnType<typeof setTimeout>;
    }
  >();

  constructor(private readonly source: Source) {
    this.#unknown = new Rights(source.user, {}, Date.now);
  }

  get(conversation: string): Rights {
    return this.#entries.get(conversation)?.watch.get() ?? this.#unknown;
  }

  subscribe(conversation: string, listener: () => void): () => void {
    const entry = this.#entries.get(conversation) ?? {
      watch: new RightsWatch(this.source, conversation, this.#unknown),
      listeners: 0,
    };
    this.#entries.set(conversation, entry);
    entry.listeners++;
    clearTimeout(entry.timer);
    const stop = entry.watch.subscribe(listener);
    return () => {
      stop();
      if (--entry.listeners > 0 || !this.#entries.has(conversation)) return;
      entry.timer = setTimeout(() => {
        entry.watch.close();
        this.#entries.delete(conversation);
      }, lingerMillis);
    };
  }

  close(): void {
    for (const { watch, timer } of this.#entries.values()) {
      clearTimeout(timer);
      watch.close();
    }
    this.#entries.clear();
  }
}
