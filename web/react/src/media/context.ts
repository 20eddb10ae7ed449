import { createContext, useContext } from "react";
import type { Playback } from "./playback.js";
import type { GalleryProps } from "./props.js";

/** What outlives the row of a message. */
export interface MediaHost {
  playback: Playback;
  openGallery: (start: Omit<GalleryProps, "onClose">) => void;
}

export const MediaContext = createContext<MediaHost | undefined>(undefined);

/** Returns the host of the nearest `ChatRoot`. */
export function useMediaHost(): MediaHost {
  return useContext(MediaContext)!;
}
