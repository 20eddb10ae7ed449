import type {
  Chat,
  Element,
  Message,
  Receipt,
  TimelineTarget,
  Unsent,
} from "@quorate/client";
import type { ComponentType, ReactNode } from "react";

/** The components that every messenger shows. */
export interface CoreComponents {
  Attachment: ComponentType<AttachmentProps>;
  Avatar: ComponentType<AvatarProps>;
  ChatRow: ComponentType<ChatRowProps>;
  Composer: ComponentType<ComposerProps>;
  ConversationHeader: ComponentType<ConversationHeaderProps>;
  Markdown: ComponentType<MarkdownProps>;
  MessageContent: ComponentType<MessageContentProps>;
  MessageView: ComponentType<MessageViewProps>;
  NewChat: ComponentType<NewChatProps>;
}

/** What a frame takes besides the props of the component that it is the outside of. */
export interface FrameProps {
  className?: string;
  /** The kit's parts and the app's own elements. */
  children?: ReactNode;
}

/** The props of `Attachment`. */
export interface AttachmentProps {
  conversation: string;
  element: Element;
  /** The message that has it. With this, the gallery also shows the photos around it. */
  message?: Message;
}

/** The props of `Avatar`. */
export interface AvatarProps {
  /** The user's or the group's id. It decides the colour. */
  id: string;
  name: string;
  /** Loaded only if the root's `mediaUrl` allows it. */
  url?: string;
  group?: boolean;
  online?: boolean;
}

/** The props of `ChatRow`. */
export interface ChatRowProps {
  chat: Chat;
  selected: boolean;
  onSelect: (conversation: string) => void;
}

/** The props of `Composer`. */
export interface ComposerProps {
  conversation: string;
  /** Sends replies to the thread of the message with this id. */
  thread?: string;
  /** Takes the focus, except on touch screens, where the keyboard would cover the messages. */
  autoFocus?: boolean;
  /** Further buttons, after the text field. */
  children?: ReactNode;
}

/** The props of `ConversationHeader`. A button is shown only if it has a handler. */
export interface ConversationHeaderProps {
  conversation: string;
  onBack?: () => void;
  onSearch?: () => void;
  onMembers?: () => void;
  /** Further buttons, after the title. */
  children?: ReactNode;
}

/** The props of `Markdown`. */
export interface MarkdownProps {
  text: string;
  /** Whether the text still grows. */
  streaming?: boolean;
}

/** The props of `MessageContent`. */
export interface MessageContentProps {
  conversation: string;
  message: Message;
}

/** The props of `MessageView`. */
export interface MessageViewProps {
  conversation: string;
  message: Message;
  /** Set while it is in the outbox. `message` then has no `id` and no `seq`. */
  unsent?: Unsent;
  /** The message that this one replies to, if it is loaded. */
  quoted?: Message;
  /** How many have read it, if it is the user's own. */
  receipt?: Receipt;
  /** Whether it is the user's own, and has reached a device of every other member. */
  delivered?: boolean;
  /** Whether it closely follows a message of the same sender. */
  continued?: boolean;
  /** Whether it is in a direct chat, which needs no names or avatars. */
  direct?: boolean;
  /** Whether the keyboard focus is in its row. */
  focused?: boolean;
  onJump?: (target: TimelineTarget) => void;
  onOpenThread?: (id: string) => void;
  /** Starts a selection of several messages. */
  onSelect?: (message: Message) => void;
}

/** The props of `NewChat`. */
export interface NewChatProps {
  /** Called with the id of the direct chat or the group. */
  onCreated: (conversation: string) => void;
}
