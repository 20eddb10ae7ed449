import { codeOf, type CallToken } from "@quorate/client";
import { Cell } from "../cell.js";
import { isNoAccess } from "../follow-log.js";
import type {
  CallDevice,
  CallMedia,
  MediaConnection,
  MediaRoom,
} from "./media.js";

/** The audio and video of the user's call. */
export interface MediaState extends Record<CallDevice, boolean> {
  /** "none": the app has no media component, or no media server. "failed": it is tried again every few seconds. */
  status: "none" | "connecting" | "connected" | "failed";
  room?: MediaRoom;
  /** Why a device could not be switched on. */
  failures: Partial<Record<CallDevice, Error>>;
}

const devices = ["microphone", "camera"] as const;
const retryMillis = 3000;

/** One connection, with the devices that it has switched on and those that it is switching. */
interface Attempt {
  controller: AbortController;
  connection?: MediaConnection;
  on: Partial<Record<CallDevice, boolean>>;
  busy: Set<CallDevice>;
}

/** Keeps a call connected to its media server, and its devices as the user wants them. */
export class MediaLink extends Cell<MediaState> {
  #attempt?: Attempt;
  #timer?: ReturnType<typeof setTimeout>;
  #reported = false;

  constructor(
    private readonly media: CallMedia | undefined,
    wanted: Record<CallDevice, boolean>,
    private readonly call: {
      token: (signal: AbortSignal) => Promise<CallToken>;
      end: (reason: "removed" | "replaced") => void;
      report: (error: unknown) => void;
    },
  ) {
    super({ ...wanted, status: media ? "connecting" : "none", failures: {} });
  }

  async connect(): Promise<void> {
    if (!this.media) return;
    const controller = new AbortController();
    const { signal } = controller;
    const attempt: Attempt = { controller, on: {}, busy: new Set() };
    this.#attempt = attempt;
    try {
      const { url, token } = await this.call.token(signal);
      if (signal.aborted) return;
      attempt.connection = await this.media({
        url,
        token,
        signal,
        onChange: (room) => signal.aborted || this.#setRoom(room),
        onDeviceOff: (device) => {
          if (!signal.aborted && !attempt.busy.has(device))
            this.setDevice(device, false);
        },
        onClose: (reason) => {
          if (signal.aborted) return;
          if (reason === "lost") this.#retry();
          else this.call.end(reason);
        },
      });
      if (signal.aborted) return;
      this.#update({ status: "connected" });
      for (const device of devices) void this.#apply(device);
    } catch (error) {
      if (signal.aborted) return;
      // This is how the cluster says that the app has no media server.
      if (codeOf(error) === "invalid") return this.#update({ status: "none" });
      if (isNoAccess(error)) return this.call.end("removed");
      if (!this.#reported) this.call.report(error);
      this.#reported = true;
      this.#retry();
    }
  }

  setDevice(device: CallDevice, on: boolean): void {
    const failures = { ...this.get().failures, [device]: undefined };
    this.#update({ [device]: on, failures });
    void this.#apply(device);
  }

  async startAudio(): Promise<void> {
    await this.#attempt?.connection?.startAudio();
  }

  close(): void {
    clearTimeout(this.#timer);
    this.#attempt?.controller.abort();
    this.#attempt = undefined;
  }

  #retry(): void {
    this.close();
    this.#timer = setTimeout(() => void this.connect(), retryMillis);
    this.#update({ status: "failed", room: undefined });
  }

  #setRoom(room: MediaRoom): void {
    this.#update({ room });
    // They stay off when the mute is lifted, so that nobody is heard unawares.
    if (!room.mayPublish)
      for (const device of devices)
        if (this.get()[device]) this.setDevice(device, false);
  }

  /** The user may switch again while the browser asks for permission, so it repeats until the device is as wanted. */
  async #apply(device: CallDevice): Promise<void> {
    const attempt = this.#attempt;
    if (!attempt?.connection || attempt.busy.has(device)) return;
    const { connection, controller, on, busy } = attempt;
    busy.add(device);
    while (!controller.signal.aborted && this.get()[device] !== !!on[device]) {
      const wanted = this.get()[device];
      try {
        await connection.setDevice(device, wanted);
        on[device] = wanted;
      } catch (error) {
        if (controller.signal.aborted) break;
        const failures = { ...this.get().failures, [device]: error };
        this.#update({ [device]: !wanted, failures });
      }
    }
    busy.delete(device);
  }

  #update(change: Partial<MediaState>): void {
    this.set({ ...this.get(), ...change });
  }
}
