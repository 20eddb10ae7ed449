// The defaults of the replaceable components for photos and other media.
import { onDemand } from "../on-demand.js";

export { VoiceRecorder } from "../voice-recorder.js";
export { Album } from "./album.js";
export { NowPlaying } from "./now-playing.js";
export { AttachmentTray } from "./tray.js";

/** Shows a chat's photos on the whole screen, with zoom and download. */
export const Gallery = onDemand(() =>
  import("./gallery.js").then((module) => module.Gallery),
);
