// The parts from which the kit builds a message, a row of the chat list, the header and the composer.
export {
  ChatRowAvatar,
  ChatRowBadges,
  ChatRowFrame,
  ChatRowIcons,
  ChatRowPreview,
  ChatRowTime,
  ChatRowTitle,
} from "./chat-row/row.js";
export { ComposerFrame } from "./compose/frame.js";
export {
  ComposerAttach,
  ComposerInput,
  ComposerRecord,
  ComposerSchedule,
  ComposerSend,
} from "./compose/parts.js";
export {
  HeaderAvatar,
  HeaderBack,
  HeaderFrame,
  HeaderMembers,
  HeaderMenu,
  HeaderSearch,
  HeaderTitle,
} from "./header/header.js";
export { Icon, IconButton, type IconName } from "./icon.js";
export {
  MessageReactions,
  MessageStop,
  MessageThreadChip,
} from "./message/chips.js";
export {
  MessageFrame,
  useMessageFrame,
  type MessageFrameState,
} from "./message/frame.js";
export {
  MessageAvatar,
  MessageBody,
  MessageNotes,
  MessageQuote,
  MessageSender,
  MessageTicks,
  MessageTime,
} from "./message/parts.js";
export { MessageToolbar } from "./message/toolbar.js";
export { MessageUnsentActions } from "./message/unsent.js";
