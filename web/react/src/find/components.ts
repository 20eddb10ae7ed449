// The defaults of the replaceable components for finding chats, threads and topics.
import { onDemand } from "../on-demand.js";
import type {
  ChatMenuProps,
  ChatPickerProps,
  FolderEditorProps,
  MentionListProps,
  SearchResultsProps,
  ThreadListProps,
  TopicListProps,
} from "./props.js";

export { ThreadNotice } from "./thread-notice.js";

/** The menu of a row in the chat list. */
export const ChatMenu = /* @__PURE__ */ onDemand<ChatMenuProps>(
  async () => (await import("./chat-menu.js")).ChatMenu,
);

/** A dialog in which the user chooses chats or people. */
export const ChatPicker = /* @__PURE__ */ onDemand<ChatPickerProps>(
  async () => (await import("./chat-picker.js")).ChatPicker,
);

/** A dialog that creates, renames and deletes folders, and puts a chat into them. */
export const FolderEditor = /* @__PURE__ */ onDemand<FolderEditorProps>(
  async () => (await import("./folder-editor.js")).FolderEditor,
);

/** The unread messages that mention the user. */
export const MentionList = /* @__PURE__ */ onDemand<MentionListProps>(
  async () => (await import("./inbox.js")).MentionList,
);

/** The chats, people and messages that a search has found. */
export const SearchResults = /* @__PURE__ */ onDemand<SearchResultsProps>(
  async () => (await import("./search-results.js")).SearchResults,
);

/** The threads that the user follows, with their unread counts. */
export const ThreadList = /* @__PURE__ */ onDemand<ThreadListProps>(
  async () => (await import("./inbox.js")).ThreadList,
);

/** A community's own messages and its topics, as a row of buttons. */
export const TopicBar = /* @__PURE__ */ onDemand<TopicListProps>(
  async () => (await import("./topics.js")).TopicBar,
);

/** A community's topics. Those who may can create, rename and delete them. */
export const TopicList = /* @__PURE__ */ onDemand<TopicListProps>(
  async () => (await import("./topics.js")).TopicList,
);
