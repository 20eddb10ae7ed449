import {
  CallState,
  codeOf,
  text,
  textOf,
  type Call,
  type Client,
  type Conversation,
  type Message,
} from "@quorate/client";
import { Cell } from "../cell.js";
import type { PendingWrites } from "../pending-writes.js";
import { followLog, isNoAccess } from "../follow-log.js";
import { MediaLink, type MediaState } from "./media-link.js";
import type { CallMedia, MediaParticipant } from "./media.js";
import { Presence, callSignalType, tickMillis } from "./presence.js";

/** What a call needs of the session. */
export interface CallSource {
  client: Client;
  user: string;
  writes: PendingWrites;
  report: (error: unknown) => void;
}

/** What a page must keep to continue its call after a reload. */
export interface SavedCall {
  conversation: string;
  /** Empty until the cluster has accepted an outgoing call. */
  id: string;
  video: boolean;
  microphone: boolean;
  camera: boolean;
  /** When the first other user joined, by the device's clock. */
  since?: number;
}

/** Another user who is in the call, or may still come. */
export interface CallPeer extends Partial<MediaParticipant> {
  user: string;
  state: "ringing" | "connecting" | "joined";
  /** They have answered on a device that cannot carry sound, although this one can. */
  noMedia?: boolean;
}

/** Why a call has ended. "hungUp" is the user's own doing, and "failed" was reported as an error. */
export type CallEnd =
  | "hungUp"
  | "failed"
  | "ended"
  | "declined"
  | "busy"
  | "noAnswer"
  | "tooLate"
  | "lost"
  | "removed"
  | "replaced";

/** The call that this page has started or accepted. */
export interface CurrentCall extends SavedCall {
  phase: "ringing" | "connecting" | "active" | "ended";
  end?: CallEnd;
  peers: readonly CallPeer[];
  media: Omit<MediaState, "microphone" | "camera">;
}

/** The data of a refusal by a user who is in another call. */
export const busyData = "busy";

/** One call, from the request that starts or accepts it to its end. */
export class ActiveCall extends Cell<CurrentCall> {
  readonly link: MediaLink;
  /** As the cluster has it. It is undefined until the user is in the call. */
  call?: Call;
  readonly #chat: Conversation;
  readonly #presence = new Presence();
  readonly #withoutMedia = new Set<string>();
  readonly #over = new AbortController();
  readonly #stops: (() => void)[];
  #saidMillis = 0;

  /** `enter` makes the user a participant, and returns the call's id. */
  constructor(
    private readonly source: CallSource,
    saved: SavedCall,
    media: CallMedia | undefined,
    enter: (chat: Conversation) => Promise<string>,
  ) {
    const { client, report } = source;
    const chat = client.conversation(saved.conversation);
    const { microphone, camera } = saved;
    const link = new MediaLink(
      media,
      { microphone, camera },
      {
        token: (signal) =>
          chat.call("getCallToken", { callId: this.get().id }, { signal }),
        end: (reason) => this.end(reason),
        report,
      },
    );
    super({ ...saved, phase: "connecting", peers: [], media: link.get() });
    this.#chat = chat;
    this.link = link;
    const timer = setInterval(() => this.#tick(), tickMillis);
    this.#stops = [
      () => clearInterval(timer),
      link.subscribe(() => this.#publish()),
      client.on("transient", (message) => this.#hear(message)),
      client.on("ended", () => this.end("failed")),
    ];
    this.#enter(enter).catch((error) => this.#fail(error));
  }

  /** Takes a new copy of the call. Copies may arrive out of order, and an answer in time outweighs a local timeout. */
  update(call: Call): void {
    const known = this.call;
    if (known?.id !== call.id) return;
    const invitees = known.invitees.map((old) => {
      const fresh = call.invitees.find(({ user }) => user === old.user) ?? old;
      return old.state === CallState.RINGING ||
        fresh.state === CallState.ACCEPTED
        ? fresh
        : old;
    });
    this.call = { ...call, invitees };
    this.#publish();
  }

  end(end: CallEnd): void {
    if (this.#over.signal.aborted) return;
    this.#over.abort();
    for (const stop of this.#stops) stop();
    this.link.close();
    if (this.call && end !== "replaced") this.#leave(this.call.id);
    this.set({ ...this.get(), phase: "ended", end });
  }

  /** It subscribes first, so that no signal is missed. */
  async #enter(enter: (chat: Conversation) => Promise<string>): Promise<void> {
    const { client, writes } = this.source;
    const { signal } = this.#over;
    await new Promise<void>((resolve) => {
      followLog(
        client,
        this.#chat.id,
        signal,
        () => resolve(this.#refresh()),
        ({ what }) => {
          if (what.case === "callStep" && what.value.callId === this.get().id)
            this.#refresh();
        },
      ).then(
        () => this.end("removed"),
        (error) => this.#fail(error),
      );
    });
    if (signal.aborted) return;
    // If the session closes meanwhile, the client must stay open to leave the call again.
    writes.add(this.#join(enter).catch((error) => this.#fail(error)));
  }

  async #join(enter: (chat: Conversation) => Promise<string>): Promise<void> {
    const { user } = this.source;
    const { signal } = this.#over;
    const callId = await enter(this.#chat);
    if (!signal.aborted) this.set({ ...this.get(), id: callId });
    const call = await this.#chat.call("getCall", { callId });
    const own = call.invitees.find((one) => one.user === user);
    // After a reload, the answer may not have reached the cluster. The call then rings again.
    if (own && own.state !== CallState.ACCEPTED) return this.end("hungUp");
    this.call = call;
    if (signal.aborted) return this.#leave(callId);
    this.#publish();
    if (signal.aborted) return;
    this.#refresh(); // for a step during the read
    void this.#say("join");
    void this.link.connect();
  }

  #refresh(): void {
    if (this.call)
      this.#chat
        .call("getCall", { callId: this.call.id }, this.#over)
        .then((call) => this.update(call))
        .catch((error) => this.#fail(error));
  }

  #fail(error: unknown): void {
    if (this.#over.signal.aborted) return;
    if (codeOf(error) === "conflict") return this.end("tooLate");
    if (this.call && isNoAccess(error)) return this.end("removed");
    this.source.report(error);
    if (!this.call) this.end("failed");
  }

  /** The caller stops the ring first: whoever accepted before that is subscribed, and gets the signal. */
  #leave(callId: string): void {
    const { user, writes, report } = this.source;
    const { caller, invitees } = this.call!;
    const leave = async () => {
      if (
        caller === user &&
        invitees.some(({ state }) => state === CallState.RINGING)
      )
        await this.#chat.call("cancelCall", { callId }).catch((error) => {
          if (codeOf(error) !== "conflict" && !isNoAccess(error)) report(error);
        });
      await this.#say("left");
    };
    writes.add(leave());
  }

  /** A signal that is refused or lost counts as silence. */
  async #say(signal: string): Promise<void> {
    this.#saidMillis = Date.now();
    const note = this.link.get().status === "none" ? " no-media" : "";
    await this.#chat
      .send({
        ...text(`${signal} ${this.call!.id}${note}`),
        contentType: callSignalType,
        transient: true,
      })
      .catch(() => {});
  }

  #hear({ conversation, contentType, from, body }: Message): void {
    if (conversation !== this.#chat.id || contentType !== callSignalType)
      return;
    const [signal = "", id, note] = textOf({ body })!.split(" ");
    if (id !== this.get().id || from === this.source.user) return;
    if (this.call && !this.#others().some(({ user }) => user === from)) return;
    this.#presence.hear(from, signal);
    if (note === "no-media") this.#withoutMedia.add(from);
    else this.#withoutMedia.delete(from);
    this.#publish();
    // A hidden tab's timers may run only once a minute, but messages still wake it.
    if (signal === "join" || Date.now() - this.#saidMillis > 1.5 * tickMillis)
      this.#sayHere();
  }

  /** Those who share the media room see the user there. */
  #sayHere(): void {
    const { peers, phase } = this.get();
    if (
      phase !== "ended" &&
      peers.some(
        ({ user, state }) => state !== "ringing" && !this.#inRoom(user),
      )
    )
      void this.#say("here");
  }

  #tick(): void {
    const expected = this.get()
      .peers.filter(({ state }) => state !== "ringing")
      .map(({ user }) => user);
    this.#presence.tick(expected);
    for (const user of expected)
      if (this.#inRoom(user)) this.#presence.hear(user, "here");
    this.#publish();
    this.#sayHere();
  }

  #inRoom(user: string): MediaParticipant | undefined {
    return this.link.get().room?.participants.find((one) => one.user === user);
  }

  /** The caller counts as having accepted. */
  #others(): { user: string; state: CallState; data?: string }[] {
    if (!this.call) return [];
    const { caller, invitees } = this.call;
    return [{ user: caller, state: CallState.ACCEPTED }, ...invitees].filter(
      ({ user }) => user !== this.source.user,
    );
  }

  #peer(user: string, answer: CallState): CallPeer[] {
    const presence = this.#presence.stateOf(user);
    const inRoom = this.#inRoom(user);
    if (presence === "left") return [];
    if (inRoom) return [{ ...inRoom, state: "joined" }];
    if (answer === CallState.RINGING) return [{ user, state: "ringing" }];
    if (answer !== CallState.ACCEPTED || presence === "lost") return [];
    if (presence === "away") return [{ user, state: "connecting" }];
    if (this.link.get().status === "none") return [{ user, state: "joined" }];
    const noMedia = this.#withoutMedia.has(user);
    return [{ user, state: noMedia ? "joined" : "connecting", noMedia }];
  }

  #publish(): void {
    if (this.#over.signal.aborted) return;
    const peers = this.#others().flatMap(({ user, state }) =>
      this.#peer(user, state),
    );
    if (this.call && peers.length === 0) return this.end(this.#outcome());
    const { microphone, camera, ...media } = this.link.get();
    const phase = peers.some(({ state }) => state === "joined")
      ? "active"
      : peers.length > 0 && peers.every(({ state }) => state === "ringing")
        ? "ringing"
        : "connecting";
    const since =
      this.get().since ?? (phase === "active" ? Date.now() : undefined);
    this.set({ ...this.get(), microphone, camera, media, peers, phase, since });
  }

  #outcome(): CallEnd {
    const others = this.#others();
    const any = (state: CallState) => others.some((one) => one.state === state);
    if (others.some(({ user }) => this.#presence.stateOf(user) === "left"))
      return "ended";
    if (any(CallState.ACCEPTED)) return "lost";
    if (any(CallState.CANCELLED)) return "ended";
    if (any(CallState.TIMED_OUT)) return "noAnswer";
    return others.every(({ data }) => data === busyData) ? "busy" : "declined";
  }
}
