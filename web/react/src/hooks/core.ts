// The public hooks that belong to no area.
export { useChat, useChats, useConversationInfo, type Chats } from "./chats.js";
export {
  maxTextBytes,
  useComposer,
  useDraft,
  type ComposerState,
} from "./composer.js";
export { useConnection, type Connection } from "./connection.js";
export { useDelivered } from "./delivered.js";
export type { DraftState } from "./drafts.js";
export {
  featureNames,
  featuresOf,
  useFeatures,
  type Feature,
  type FeatureChoice,
  type FeatureSwitches,
  type Features,
} from "./features.js";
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
export { useSend } from "./send.js";
export { useThumbnail, type ThumbnailState } from "./thumbnail.js";
export { useTyping } from "./typing.js";
export {
  useUnsentActions,
  useUploadProgress,
  type UnsentActions,
} from "./unsent.js";
export { useUnsentWork } from "./unsent-work.js";
export type { UnsentWork } from "./unsent-work-list.js";
export { isMarkdown, sourceOf } from "./text.js";
