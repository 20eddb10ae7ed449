import type { ComponentType } from "react";

/** The replaceable components for actions on messages. */
export interface ActionsComponents {
  PollEditor: ComponentType<PollEditorProps>;
}

/** The props of `PollEditor`. */
export interface PollEditorProps {
  conversation: string;
  /** Sends the poll to the thread of the message with this id. */
  thread?: string;
  onClose: () => void;
}
