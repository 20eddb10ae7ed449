export {
  useChatActions,
  useMarkAllRead,
  type ChatActions,
  type ReadScope,
} from "./chat-actions.js";
export { useChatSearch, type ChatSearch } from "./chat-search.js";
export { useChatSettings, type ChatSettings } from "./chat-settings.js";
export {
  useArchivedChats,
  useFolderChats,
  useFolders,
  type Folders,
} from "./folders.js";
export { useFollowedThreads, useMentions } from "./inbox.js";
export {
  useFollowThread,
  useThread,
  useThreadUnread,
  useUnreadThreads,
} from "./threads.js";
export {
  useTopicActions,
  useTopics,
  type TopicActions,
  type Topics,
} from "./topics.js";
export { useFilteredChats, type ChatProperties } from "./filtered-chats.js";
