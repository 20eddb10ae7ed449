/** A device that the user can switch on and off during a call. */
export type CallDevice = "microphone" | "camera";

/** A camera's picture. */
export interface CallVideo {
  attach(element: HTMLVideoElement): unknown;
  detach(element: HTMLVideoElement): unknown;
}

/** Somebody who is connected to the media server. */
export interface MediaParticipant {
  user: string;
  microphone: boolean;
  speaking: boolean;
  video?: CallVideo;
}

/** The state of a call's room on the media server. */
export interface MediaRoom {
  /** It includes the user. */
  participants: readonly MediaParticipant[];
  reconnecting: boolean;
  /** False for a muted member, who only listens and watches. */
  mayPublish: boolean;
  /** The browser plays no sound until the user interacts with the page. */
  audioBlocked: boolean;
}

/** What a `CallMedia` gets for one connection. */
export interface MediaOptions {
  /** The media server's address, from `getCallToken`. */
  url: string;
  token: string;
  /** When it aborts, the connection must close and release all devices. */
  signal: AbortSignal;
  onChange: (room: MediaRoom) => void;
  /** A device was unplugged, or muted by the server. */
  onDeviceOff: (device: CallDevice) => void;
  /** The connection has ended. After "lost" the kit connects again with a new token. */
  onClose: (reason: "lost" | "removed" | "replaced") => void;
}

/** A connection to a media server. It plays the others' sound by itself. */
export interface MediaConnection {
  /** It fails with the error of `getUserMedia`. Calls for one device never overlap. */
  setDevice(device: CallDevice, on: boolean): Promise<void>;
  /** Called in a click, if the sound was blocked. */
  startAudio(): Promise<void>;
}

/** Carries the audio and video of a call. `@quorate/react/livekit` has one. Both devices begin switched off. */
export type CallMedia = (options: MediaOptions) => Promise<MediaConnection>;
