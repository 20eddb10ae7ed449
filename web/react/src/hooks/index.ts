"use client";

// Nothing in this folder needs the DOM, so it also runs in React Native.
export { useChat, useChats, useConversationInfo, type Chats } from "./chats.js";
export {
  maxTextBytes,
  useComposer,
  useDraft,
  type ComposerState,
} from "./composer.js";
export { useConnection, type Connection } from "./connection.js";
export type { DraftState } from "./drafts.js";
export { useFileLink, type FileLinkState } from "./file-link.js";
export { useMarkRead } from "./mark-read.js";
export { useMembers } from "./members.js";
export { useMessageActions, type MessageActions } from "./message-actions.js";
export {
  useMessage,
  useMessages,
  type Messages,
  type MessagesOptions,
} from "./messages.js";
export type { Pages } from "./pages.js";
export { useName, usePerson } from "./people.js";
export {
  QuorateProvider,
  useClient,
  useOutbox,
  useUser,
  type QuorateProviderProps,
} from "./provider.js";
export { useSearch } from "./search.js";
export { useTyping } from "./typing.js";
export {
  useUnsentActions,
  useUploadProgress,
  type UnsentActions,
} from "./unsent.js";
export { isMarkdown, sourceOf } from "./text.js";
export * from "./actions/index.js";
export * from "./calls/index.js";
export * from "./compose/index.js";
export * from "./find/index.js";
export * from "./media/index.js";
export * from "./people/index.js";
