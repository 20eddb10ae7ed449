"use client";

export * from "./hooks/index.js";

export { Avatar, type AvatarProps } from "./avatar.js";
export { Chat, type ChatProps } from "./chat.js";
export {
  ChatList,
  ChatRow,
  type ChatListProps,
  type ChatRowProps,
} from "./chat-list.js";
export { Composer, type ComposerProps } from "./composer.js";
export { useStrings, type Components } from "./config.js";
export {
  ConversationHeader,
  type ConversationHeaderProps,
} from "./conversation-header.js";
export {
  ConversationView,
  type ConversationViewProps,
} from "./conversation-view.js";
export { en, type Strings } from "./locales/en.js";
export { zh } from "./locales/zh.js";
export { Members, type MembersProps } from "./members.js";
export { Attachment, type AttachmentProps } from "./message/attachment.js";
export { MessageContent, type MessageContentProps } from "./message/content.js";
export { Markdown, type MarkdownProps } from "./message/markdown.js";
export { MessageView, type MessageViewProps } from "./message/view.js";
export { MessageList, type MessageListProps } from "./message-list/list.js";
export { NewChat, type NewChatProps } from "./new-chat.js";
export { ChatRoot, type ChatRootProps } from "./root.js";
export { Search, type SearchProps } from "./search.js";
export { Thread, type ThreadProps } from "./thread.js";
