import { Cell } from "@quorate/react/internal";
import { createContext } from "react";
import type { AudioAdapter, Player } from "../adapters.js";

/** What `AudioAdapter.play` takes. */
export type Sound = Parameters<AudioAdapter["play"]>[0];

interface Playing {
  id: string;
  seconds: number;
  paused: boolean;
}

/** Plays one voice message at a time. It belongs to the screen, so the sound goes on when its row scrolls away. */
export class Playback extends Cell<Playing | undefined> {
  #player?: Player;
  /** Counts the stops. A sound that was loading meanwhile must not start. */
  #turn = 0;

  constructor(
    private readonly audio: AudioAdapter,
    private readonly report: (error: unknown) => void,
  ) {
    super(undefined);
  }

  /** Starts, pauses or resumes a sound. */
  toggle(id: string, load: () => Promise<Sound>): void {
    const now = this.get();
    if (now?.id === id) {
      if (!this.#player) return this.stop();
      this.#player[now.paused ? "resume" : "pause"]();
      return this.set({ ...now, paused: !now.paused });
    }
    this.stop();
    const turn = this.#turn;
    const isCurrent = () => turn === this.#turn;
    const onPosition = (seconds: number) =>
      isCurrent() && this.set({ ...this.get()!, seconds });
    const onEnd = (error?: unknown) => {
      if (!isCurrent()) return;
      this.stop();
      if (error) this.report(error);
    };
    this.set({ id, seconds: 0, paused: false });
    load()
      .then((sound) => {
        if (isCurrent())
          this.#player = this.audio.play(sound, { onPosition, onEnd });
      })
      .catch(onEnd);
  }

  stop(): void {
    this.#turn++;
    this.#player?.close();
    this.#player = undefined;
    this.set(undefined);
  }
}

/** Undefined without an audio adapter. */
export const PlaybackContext = createContext<Playback | undefined>(undefined);
