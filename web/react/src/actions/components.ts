// The defaults of the replaceable components for actions on messages.
import { screen } from "../on-demand.js";

export { Notices } from "./notices.js";
export { PinnedBar } from "./pinned-bar.js";

/** The actions on the selected messages. */
export const SelectionBar = /* @__PURE__ */ screen("SelectionBar");

/** A dialog that forwards messages to the chats that the user chooses. */
export const ForwardDialog = /* @__PURE__ */ screen("ForwardDialog");

/** A dialog with the pinned messages, newest first. */
export const PinnedList = /* @__PURE__ */ screen("PinnedList");

/** A dialog in which the user writes a poll. Closing it keeps what they have written. */
export const PollEditor = /* @__PURE__ */ screen("PollEditor");

/** A dialog with who has reacted to a message, by emoji. */
export const ReactorList = /* @__PURE__ */ screen("ReactorList");

/** A dialog with who has read one of the user's messages, and who has not. */
export const ReaderList = /* @__PURE__ */ screen("ReaderList");

/** A dialog with who has voted in a poll, by option. */
export const VoterList = /* @__PURE__ */ screen("VoterList");
