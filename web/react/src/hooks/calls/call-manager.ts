import { Calls, codeOf, type Call, type Conversation } from "@quorate/client";
import { Cell } from "../cell.js";
import { isNoAccess } from "../follow-log.js";
import {
  ActiveCall,
  busyData,
  type CallSource,
  type CurrentCall,
  type SavedCall,
} from "./active-call.js";
import type { CallDevice, CallMedia } from "./media.js";

/** The calls of this page. */
export interface CallsState {
  /** The calls that ring for the user, oldest first. */
  incoming: readonly Call[];
  /** One that the others have ended stays for ten seconds, with the phase "ended". */
  current?: CurrentCall;
}

/** What the user does with calls. Failures go to the provider's `onError`. */
export interface CallActions {
  /** Calls `users`, by default all other members. Like `accept`, it ends the current call. */
  start: (
    conversation: string,
    options?: { video?: boolean; users?: string[] },
  ) => void;
  /** The camera is on in a video call, unless `camera` is false. */
  accept: (call: Call, options?: { camera?: boolean }) => void;
  /** During another call, the caller learns that the user is busy. */
  decline: (call: Call) => void;
  /** Leaves the current call, and stops what it still rings. It also removes one that has ended. */
  hangUp: () => void;
  /** Continues a call after a reload. */
  resume: (call: SavedCall) => void;
  setDevice: (device: CallDevice, on: boolean) => void;
  /** Call it in a click while `media.room.audioBlocked`. */
  startAudio: () => void;
}

const endedMillis = 10_000;

/** Follows the user's calls while a component needs them, and holds the one call of this page. */
export class CallManager extends Cell<CallsState> {
  /** Carries the calls that begin from now on. */
  media?: CallMedia;
  #view?: Calls;
  #active?: ActiveCall;
  #retained = 0;
  #timer?: ReturnType<typeof setTimeout>;
  /** The calls that the user has answered here, and that the cluster still reports as ringing. */
  readonly #answered = new Set<string>();

  constructor(private readonly source: CallSource) {
    super({ incoming: [] });
  }

  readonly actions: CallActions = {
    start: (conversation, { video = false, users } = {}) =>
      this.#begin(
        { conversation, id: "", video, microphone: true, camera: video },
        async (chat) => (await chat.call("startCall", { video, users })).id,
      ),
    accept: ({ conversation, id, video }, { camera = video } = {}) => {
      if (this.#live?.get().id === id) return;
      this.#begin(
        { conversation, id, video, microphone: true, camera },
        async (chat) => {
          await this.#answer(id, chat.call("acceptCall", { callId: id }));
          return id;
        },
      );
    },
    decline: ({ conversation, id: callId }) => {
      const { client, writes, report } = this.source;
      const data = this.#live ? busyData : "";
      const request = client.call("rejectCall", { conversation, callId, data });
      writes.add(
        this.#answer(callId, request).catch((error) => {
          if (codeOf(error) !== "conflict" && !isNoAccess(error)) report(error);
        }),
      );
    },
    hangUp: () => {
      const active = this.#active;
      this.#active = undefined;
      clearTimeout(this.#timer);
      active?.end("hungUp");
      this.#publish();
    },
    resume: (saved) => this.#begin(saved, () => Promise.resolve(saved.id)),
    setDevice: (device, on) => this.#live?.link.setDevice(device, on),
    startAudio: () =>
      void this.#live?.link.startAudio().catch(this.source.report),
  };

  /** Follows the calls until the returned function is called. A call ends when no component is left to show it. */
  retain(): () => void {
    this.#retained++;
    if (!this.#view) {
      this.#view = new Calls(this.source.client);
      this.#view.subscribe(() => this.#changed());
      // The view keeps trying, and would repeat its error.
      const stop = this.#view.on("error", (error) => {
        stop();
        this.source.report(error);
      });
    }
    return () => {
      this.#retained--;
      // Another component may take over in the same commit.
      void Promise.resolve().then(() => this.#retained > 0 || this.close());
    };
  }

  close(): void {
    this.#view?.close();
    this.#view = undefined;
    this.actions.hangUp();
  }

  get #live(): ActiveCall | undefined {
    return this.#active?.get().end ? undefined : this.#active;
  }

  #begin(
    saved: SavedCall,
    enter: (chat: Conversation) => Promise<string>,
  ): void {
    this.actions.hangUp();
    const active = new ActiveCall(this.source, saved, this.media, enter);
    this.#active = active;
    active.subscribe(() => {
      if (active !== this.#active) return;
      const { end } = active.get();
      if (end === "hungUp" || end === "failed") return this.actions.hangUp();
      if (end) this.#timer = setTimeout(this.actions.hangUp, endedMillis);
      this.#publish();
      this.#resolveGlare();
    });
    this.#publish();
  }

  /** Stops the ring at once, and lets it go on if the answer fails. */
  async #answer(id: string, request: Promise<unknown>): Promise<void> {
    this.#answered.add(id);
    this.#publish();
    try {
      await request;
    } catch (error) {
      // After a conflict the call has stopped ringing, which the view may not know yet.
      if (codeOf(error) !== "conflict") this.#answered.delete(id);
      this.#publish();
      throw error;
    }
  }

  #changed(): void {
    const call = this.#view?.get(this.#active?.get().id ?? "");
    if (call) this.#active?.update(call);
    this.#publish();
    this.#resolveGlare();
  }

  /** If two users call each other at the same time, the one whose call has the higher id accepts the other. */
  #resolveGlare(): void {
    const { current, incoming } = this.get();
    const own = this.#live?.call;
    if (current?.phase !== "ringing" || own?.invitees.length !== 1) return;
    const other = incoming.find(
      ({ conversation, caller, invitees, id }) =>
        conversation === own.conversation &&
        caller === own.invitees[0]!.user &&
        invitees.length === 1 &&
        id < own.id,
    );
    if (!other) return;
    this.actions.accept(other, current);
    this.actions.setDevice("microphone", current.microphone);
  }

  #publish(): void {
    const ringing = this.#view?.ringing ?? [];
    for (const id of this.#answered)
      if (!ringing.some((call) => call.id === id)) this.#answered.delete(id);
    const incoming = ringing.filter(
      ({ id, caller }) =>
        caller !== this.source.user &&
        id !== this.#live?.get().id &&
        !this.#answered.has(id),
    );
    this.set({ incoming, current: this.#active?.get() });
  }
}
