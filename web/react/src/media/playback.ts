import { Cell } from "../hooks/cell.js";

/** A recording that can be played. */
export interface Track {
  /** The same for every link to it. */
  key: string;
  src: string;
  /** Returns a new link, as after a failover. */
  renew?: () => Promise<string | undefined>;
}

/** How far a track has been played. */
export interface Progress {
  playing: boolean;
  position: number;
  /** The duration, once the browser knows it. */
  seconds?: number;
  /** The link with which it could not be played. */
  failed?: string;
}

const maxRemembered = 100;
const atStart: Progress = { playing: false, position: 0 };

let audible: HTMLMediaElement | undefined;

/** Pauses whatever else the kit plays on this page. */
export function pauseOthers(element?: HTMLMediaElement): void {
  if (audible !== element) audible?.pause();
  audible = element;
}

/** Plays one voice message at a time, in an element that no row owns. */
export class Playback {
  readonly #all = new Cell<ReadonlyMap<string, Progress>>(new Map());
  readonly subscribe = this.#all.subscribe;
  #current?: { track: Track; audio: HTMLAudioElement; hidden: boolean };

  progress(key: string): Progress {
    return this.#all.get().get(key) ?? atStart;
  }

  isCurrent(key: string): boolean {
    return this.#current?.track.key === key;
  }

  /** Returns the progress of the current track, if its player is not on screen. */
  readonly offScreen = (): Progress | undefined =>
    this.#current?.hidden ? this.progress(this.#current.track.key) : undefined;

  setOnScreen(key: string, onScreen: boolean): void {
    if (!this.isCurrent(key)) return;
    this.#current!.hidden = !onScreen;
    this.#update(key, {});
  }

  /** Plays or pauses a track. Default: the current one. */
  toggle(track = this.#current?.track): void {
    if (!track) return;
    if (!this.isCurrent(track.key)) this.#load(track);
    const { audio } = this.#current!;
    if (audio.paused) play(audio);
    else audio.pause();
  }

  seek(key: string, position: number): void {
    if (this.isCurrent(key)) this.#current!.audio.currentTime = position;
    this.#update(key, { position });
  }

  stop(change?: Partial<Progress>): void {
    if (!this.#current) return;
    const { track, audio } = this.#current;
    this.#current = undefined;
    audio.removeAttribute("src");
    audio.load(); // ends the download too
    this.#update(track.key, { playing: false, ...change });
  }

  #load(track: Track): void {
    this.stop();
    const { key } = track;
    const audio = new Audio(track.src);
    audio.currentTime = this.progress(key).position;
    this.#current = { track, audio, hidden: false };
    const isCurrent = () => this.#current?.audio === audio;
    const on = (type: string, listener: () => void) =>
      audio.addEventListener(type, () => isCurrent() && listener());
    /** Where the link was last renewed. Only progress earns another attempt. */
    let renewedAt = -1;
    const recover = async () => {
      const { position, playing } = this.progress(key);
      const again = position < renewedAt + 1;
      renewedAt = position;
      const src = again ? undefined : await track.renew?.().catch(() => "");
      if (!isCurrent()) return;
      if (!src) return this.stop({ failed: track.src });
      audio.src = src;
      audio.currentTime = position;
      if (playing) play(audio);
    };
    on("play", () => {
      pauseOthers(audio);
      this.#update(key, { playing: true, failed: undefined });
    });
    on("pause", () => audio.error || this.#update(key, { playing: false }));
    on("ended", () => this.stop({ position: 0 }));
    on("error", () => void recover());
    on(
      "timeupdate",
      () =>
        audio.readyState && this.#update(key, { position: audio.currentTime }),
    );
    on(
      "durationchange",
      () =>
        Number.isFinite(audio.duration) &&
        this.#update(key, { seconds: audio.duration }),
    );
    this.#update(key, {});
  }

  #update(key: string, change: Partial<Progress>): void {
    const others = [...this.#all.get()].filter(([one]) => one !== key);
    this.#all.set(
      new Map(others.slice(-maxRemembered)).set(key, {
        ...this.progress(key),
        ...change,
      }),
    );
  }
}

function play(audio: HTMLAudioElement): void {
  audio.play().catch(() => {}); // a failure is also an error event
}
