import type { Chat, Message } from "@quorate/client";
import type { ComponentType, ReactNode } from "react";
import type { MessageTarget } from "../navigation.js";

/** The replaceable components for finding chats, threads and topics. */
export interface FindComponents {
  ChatMenu: ComponentType<ChatMenuProps>;
  ChatPicker: ComponentType<ChatPickerProps>;
  FolderEditor: ComponentType<FolderEditorProps>;
  MentionList: ComponentType<MentionListProps>;
  NotificationDialog?: ComponentType<NotificationDialogProps>;
  SearchResults: ComponentType<SearchResultsProps>;
  ThreadList: ComponentType<ThreadListProps>;
  ThreadNotice: ComponentType<ThreadNoticeProps>;
  TopicBar: ComponentType<TopicListProps>;
  TopicList: ComponentType<TopicListProps>;
}

/** The props of `ChatMenu`. */
export interface ChatMenuProps {
  chat: Chat;
  /** The element beside which it opens. */
  anchor: HTMLElement;
  onDeleted?: () => void;
  onClose: () => void;
}

/** The props of `ChatPicker`. */
export interface ChatPickerProps {
  /** The dialog's heading. */
  label: string;
  /** The text of the button that confirms. */
  action: string;
  /** How many can be chosen. Default: 20. */
  max?: number;
  /** Gets the conversations' ids, and for a person that of their direct chat. If it rejects, the dialog stays open and shows why. */
  onPick: (conversations: string[]) => void | Promise<unknown>;
  /** Also called after `onPick` has succeeded. */
  onClose: () => void;
  /** Shown below the list, such as a field for a comment. */
  children?: ReactNode;
}

/** The props of `FolderEditor`. */
export interface FolderEditorProps {
  /** The chat to put into folders. */
  conversation?: string;
  onClose: () => void;
}

/** The props of `MentionList`. */
export interface MentionListProps {
  /** Pass `at` to a `ConversationView` to show the message. */
  onSelect: (conversation: string, at: MessageTarget) => void;
}

/** The props of `NotificationDialog`. */
export interface NotificationDialogProps {
  conversation: string;
  onClose: () => void;
}

/** The props of `SearchResults`. */
export interface SearchResultsProps {
  query: string;
  /** Default: all of the user's conversations. */
  conversation?: string;
  onSelect: (message: Message) => void;
  /** Without it, only messages are found. */
  onSelectChat?: (conversation: string) => void;
}

/** The props of `ThreadList`. */
export interface ThreadListProps {
  /** Lists only this conversation's unread threads. Default: the followed threads of all. */
  conversation?: string;
  /** Pass `at` to a `ConversationView` to open the thread. */
  onSelect: (conversation: string, at: MessageTarget) => void;
}

/** The props of `ThreadNotice`. */
export interface ThreadNoticeProps {
  conversation: string;
  /** The id of the thread that is open. */
  except?: string;
}

/** The props of `TopicBar` and `TopicList`. */
export interface TopicListProps {
  community: string;
  /** The id of the open topic, or of the community. */
  selected?: string;
  onSelect: (conversation: string) => void;
}
