// The defaults of the replaceable components for finding chats, threads and topics.
import { screen } from "../on-demand.js";

export { ThreadNotice } from "./thread-notice.js";

/** The menu of a row in the chat list. */
export const ChatMenu = /* @__PURE__ */ screen("ChatMenu");

/** A dialog in which the user chooses chats or people. */
export const ChatPicker = /* @__PURE__ */ screen("ChatPicker");

/** A dialog that creates, renames and deletes folders, and puts a chat into them. */
export const FolderEditor = /* @__PURE__ */ screen("FolderEditor");

/** The unread messages that mention the user. */
export const MentionList = /* @__PURE__ */ screen("MentionList");

/** A dialog in which the user mutes a chat, for a time or except for mentions. */
export const NotificationDialog = /* @__PURE__ */ screen("NotificationDialog");

/** The chats, people and messages that a search has found. */
export const SearchResults = /* @__PURE__ */ screen("SearchResults");

/** The threads that the user follows, with their unread counts. */
export const ThreadList = /* @__PURE__ */ screen("ThreadList");

/** A community's own messages and its topics, as a row of buttons. */
export const TopicBar = /* @__PURE__ */ screen("TopicBar");

/** A community's topics. Those who may can create, rename and delete them. */
export const TopicList = /* @__PURE__ */ screen("TopicList");
