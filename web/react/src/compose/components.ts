// The defaults of the replaceable components for writing a message.
import { createElement } from "react";
import { loadScreens, onDemand, screen } from "../on-demand.js";
import type { EmojiPickerProps } from "./props.js";

/** Lets the user find and choose an emoji. Its code and data are loaded on demand. */
export const EmojiPicker = /* @__PURE__ */ onDemand(async () => {
  const [screens, data] = await Promise.all([
    loadScreens(),
    import("./emoji-search.js"),
  ]);
  return (props: EmojiPickerProps) =>
    createElement(screens.EmojiPicker, { ...props, data });
});

/** Sets the lifetime of a conversation's new messages, or of the user's next one. */
export const DisappearingDialog = /* @__PURE__ */ screen("DisappearingDialog");

/** Asks when to send a composer's draft. */
export const ScheduleDialog = /* @__PURE__ */ screen("ScheduleDialog");

/** Lists the user's scheduled messages, to send now, change or delete. */
export const ScheduledList = /* @__PURE__ */ screen("ScheduledList");

export { LinkPreviewCard } from "./link-preview-card.js";
export { MentionPicker } from "./mention-picker.js";
