import type { Media, Message } from "@quorate/client";
import type { ComponentType } from "react";

/** The replaceable components for photos and other media. */
export interface MediaComponents {
  Album: ComponentType<AlbumProps>;
  AttachmentTray: ComponentType<AttachmentTrayProps>;
  Gallery: ComponentType<GalleryProps>;
  NowPlaying: ComponentType<NowPlayingProps>;
  VoiceRecorder: ComponentType<VoiceRecorderProps>;
}

/** The props of `Album`. */
export interface AlbumProps {
  conversation: string;
  /** A message with several photos. */
  message: Message;
}

/** The props of `AttachmentTray`. */
export interface AttachmentTrayProps {
  conversation: string;
  thread?: string;
}

/** The props of `Gallery`. */
export interface GalleryProps {
  conversation: string;
  /** The photo that is shown first. */
  media: Media;
  /** Its message. Without it, the gallery has no other photos. */
  message?: Message;
  onClose: () => void;
}

/** The props of `NowPlaying`. */
export interface NowPlayingProps {
  playing: boolean;
  /** In seconds. */
  position: number;
  onToggle: () => void;
  /** Stops the playback. */
  onClose: () => void;
}

/** The props of `VoiceRecorder`. */
export interface VoiceRecorderProps {
  conversation: string;
  thread?: string;
  /** Sends the draft. The recording is one of its attachments. */
  onSend: () => void;
  onClose: () => void;
}
