import type { Attachment, FileSource } from "@quorate/client";
import type { KeyValueStorage } from "@quorate/client/key-value";

/** What the kit uses of the phone. Each adapter is optional, and what needs a missing one is not offered. */
export interface Adapters {
  /** Keeps chats, drafts, unsent messages and the device's id. Without it, they are lost when the app ends. */
  storage?: KeyValueStorage;
  /** Without it, the client notices a change of network only after a timeout. */
  network?: NetworkAdapter;
  photos?: PhotoAdapter;
  files?: FileAdapter;
  audio?: AudioAdapter;
  clipboard?: ClipboardAdapter;
  push?: PushAdapter;
}

/** Ends a subscription. */
export type Unsubscribe = () => void;

/** Reports the phone's network. */
export interface NetworkAdapter {
  /** Calls back with the kind of network, such as "wifi", or with undefined for none. It may repeat itself. */
  subscribe(listener: (network: string | undefined) => void): Unsubscribe;
}

/** Gets photos from the user. Both functions return none if the user cancels. */
export interface PhotoAdapter {
  pick(): Promise<Attachment[]>;
  /** Opens the camera. */
  take?(): Promise<Attachment[]>;
}

/** Gets any files from the user. */
export interface FileAdapter {
  /** Returns none if the user cancels. */
  pick(): Promise<Attachment[]>;
}

/** Records and plays voice messages. */
export interface AudioAdapter {
  /** Resolves once the microphone records. */
  record(): Promise<Recorder>;
  /** Starts to play a URL, or a recording that is not sent yet. */
  play(
    source: string | { bytes: Uint8Array; name: string },
    events: PlayerEvents,
  ): Player;
}

/** A running recording. */
export interface Recorder {
  /** Releases the microphone, and returns the recording with a name. */
  stop(): Promise<FileSource>;
}

/** What a player reports. */
export interface PlayerEvents {
  onPosition: (seconds: number) => void;
  /** Called at the end of the sound, or when it cannot be played. */
  onEnd: (error?: Error) => void;
}

/** A sound that has been started. */
export interface Player {
  pause(): void;
  resume(): void;
  /** Called once, also after `onEnd`. */
  close(): void;
}

/** Writes to the clipboard. */
export interface ClipboardAdapter {
  copy(text: string): unknown;
}

/** The fields of `setDevice` that identify a phone at its push service. */
export interface PushToken {
  /** Such as "apns" or "fcm". */
  service: string;
  token: string;
  sandbox?: boolean;
  profile?: string;
}

/** Connects the kit to the phone's notifications. */
export interface PushAdapter {
  /** Returns the push token. Only with `ask` may it show the system's request for permission. */
  token(ask: boolean): Promise<PushToken>;
  onToken(listener: (token: PushToken) => void): Unsubscribe;
  /** Calls back with the payload of each notification that the user taps, once also for the one that has started the app. */
  onTap(listener: (payload: Record<string, unknown>) => void): Unsubscribe;
  setBadge(count: number): unknown;
  /** Removes the shown notifications whose payload matches. */
  dismiss?(matches: (payload: Record<string, unknown>) => boolean): unknown;
}

/** What an app must ask the user for. */
export type Permission = "camera" | "photos" | "microphone" | "notifications";

/** Adapters throw it when the user has denied a permission. The kit then explains that, and offers the system's settings. */
export class PermissionError extends Error {
  override readonly name = "PermissionError";

  constructor(readonly permission: Permission) {
    super(`the user has denied the permission "${permission}"`);
  }
}
