// The public components and helpers that belong to no area.
export { Avatar } from "./avatar.js";
export { Chat, type ChatProps } from "./chat.js";
export { ChatList, type ChatListProps } from "./chat-list.js";
export { ChatRow } from "./chat-row/row.js";
export { Composer } from "./composer.js";
export type { Components } from "./config.js";
export { ConversationHeader } from "./header/header.js";
export {
  ConversationView,
  type ConversationViewProps,
} from "./conversation-view.js";
export { Attachment } from "./message/attachment.js";
export { MessageContent } from "./message/content.js";
export { Markdown } from "./message/markdown.js";
export { MessageView } from "./message/view.js";
export { MessageList, type MessageListProps } from "./message-list/list.js";
export { NewChat } from "./new-chat.js";
export { ChatRoot, type ChatRootProps } from "./root.js";
export { Search, type SearchProps } from "./search.js";
export { Thread, type ThreadProps } from "./thread.js";
export type * from "./props.js";
export { useCloseOnBack } from "./history.js";
export {
  useNavigation,
  type MessageTarget,
  type Navigation,
  type SidePanel,
} from "./navigation.js";
