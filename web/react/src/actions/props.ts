import type { Message, Receipt } from "@quorate/client";
import type { ComponentType } from "react";
import type { Notice } from "../hooks/actions/notice.js";

/** The replaceable components for actions on messages. */
export interface ActionsComponents {
  ForwardDialog: ComponentType<ForwardDialogProps>;
  Notices: ComponentType<NoticesProps>;
  PinnedBar: ComponentType<PinnedBarProps>;
  PinnedList: ComponentType<PinnedListProps>;
  PollEditor: ComponentType<PollEditorProps>;
  ReactorList: ComponentType<ReactorListProps>;
  ReaderList: ComponentType<ReaderListProps>;
  SelectionBar: ComponentType<SelectionBarProps>;
  VoterList: ComponentType<MessageDialogProps>;
}

/** The props of `ForwardDialog`. */
export interface ForwardDialogProps {
  /** Where the messages are. */
  conversation: string;
  messages: readonly Message[];
  /** `started` is true if the user has sent them. */
  onClose: (started?: boolean) => void;
}

/** The props of `Notices`. */
export interface NoticesProps {
  /** At least one, oldest first. */
  notices: readonly Notice[];
  /** The time of the message above. A notice of another day gets a divider. */
  previousMillis?: number;
}

/** The props of `PinnedBar`. */
export interface PinnedBarProps {
  conversation: string;
}

/** The props of `PinnedList`. */
export interface PinnedListProps {
  conversation: string;
  /** As `usePinned` returns them. */
  messages: readonly Message[];
  onClose: () => void;
}

/** The props of `PollEditor`. */
export interface PollEditorProps {
  conversation: string;
  /** Sends the poll to the thread of the message with this id. */
  thread?: string;
  onClose: () => void;
}

/** The props of `VoterList`, and of other dialogs about one message. */
export interface MessageDialogProps {
  conversation: string;
  message: Message;
  onClose: () => void;
}

/** The props of `ReactorList`. */
export interface ReactorListProps extends MessageDialogProps {
  /** The reaction to show first. */
  emoji?: string;
}

/** The props of `ReaderList`. */
export interface ReaderListProps extends MessageDialogProps {
  /** The lists are read again when its count changes. */
  receipt?: Receipt;
}

/** The props of `SelectionBar`. */
export interface SelectionBarProps {
  conversation: string;
  messages: readonly Message[];
  /** Ends the selection. */
  onDone: () => void;
}
