// The defaults of the replaceable components for photos and other media.
import { screen } from "../on-demand.js";

export { Album } from "./album.js";
export { NowPlaying } from "./now-playing.js";
export { AttachmentTray } from "./tray.js";

/** Records a voice message, in place of the composer's bar. */
export const VoiceRecorder = /* @__PURE__ */ screen("VoiceRecorder");

/** Shows a chat's photos on the whole screen, with zoom and download. */
export const Gallery = /* @__PURE__ */ screen("Gallery");
