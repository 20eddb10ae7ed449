// The public logic that needs neither the DOM nor HTML elements.
export { denialText, errorText } from "../error-text.js";
export { Formats, dayOf, duration } from "../formats.js";
export { en, type AllStrings, type Strings } from "../locales/en.js";
export { zh } from "../locales/zh.js";
export { findLinks, type LinkSpan } from "../message/links.js";
export { noticesBefore } from "../message-list/notice-runs.js";
export {
  indexAt,
  unreadIndexAt,
  isUnsent,
  keyOf,
  messageAt,
  millisOf,
  quotedBy,
  type Row,
} from "../message-list/rows.js";
export { presenceText } from "../people/presence.js";
export {
  useAppActions,
  type ActionContext,
  type AppAction,
  type AppActions,
} from "./app-actions.js";
export {
  isMuted,
  isQuiet,
  titleOf,
  useBadge,
  useChatRow,
  useMessageLine,
  useSubtitle,
  useWorkLine,
  type ChatRowState,
  type PreviewLine,
} from "./chats.js";
export { contentOf, type ContentPart } from "./content.js";
export { groupingOf, type Grouping } from "./grouping.js";
export { useMessageMenu, type MessageMenuItem } from "./menu.js";
export {
  defineMessageType,
  readCustom,
  type MessageType,
  type MessageTypeOptions,
  type MessageTypeProps,
  type TypedContent,
} from "./message-types.js";
export {
  callSummary,
  directionOf,
  hasMissed,
  previewOf,
  usePreview,
  type PreviewOptions,
} from "./preview.js";
export { useAuthor, useEditorNote, useSender } from "./sender.js";
export {
  KitProvider,
  useKit,
  useStrings,
  type Kit,
  type KitOptions,
} from "./settings.js";
export { noteOf, statusOf, type MessageStatus } from "./status.js";
export { hueIndexOf, themeOf, type Brand, type Theme } from "./theme.js";
export { unsentMessage, useEditUnsent } from "./unsent.js";
