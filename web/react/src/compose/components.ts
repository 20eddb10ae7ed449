// The defaults of the replaceable components for writing a message.
import { onDemand } from "../on-demand.js";

/** Lets the user find and choose an emoji. Its code and data are loaded on demand. */
export const EmojiPicker = /* @__PURE__ */ onDemand(
  async () => (await import("./emoji-picker.js")).EmojiPicker,
);
