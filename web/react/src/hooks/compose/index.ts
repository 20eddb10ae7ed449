export { useDisappearing, type Disappearing } from "./disappearing.js";
export type { PendingEdit } from "./edits.js";
export { useEmojiPreferences, type EmojiPreferences } from "./emoji.js";
export {
  linkPreviewOf,
  useLinkPreview,
  type LinkPreview,
  type LoadLinkPreview,
} from "./link-preview.js";
export type { MentionLabel, MentionSpan, Mentionable } from "./mention-text.js";
export {
  useMentionSpans,
  useMentionSuggestions,
  type MentionSuggestions,
} from "./mentions.js";
export { useSendLater, type SendLater } from "./send-later.js";
export { useScheduled, type ScheduledMessages } from "./scheduled.js";
