import type { ComponentType } from "react";

/** The replaceable components for writing a message. */
export interface ComposeComponents {
  EmojiPicker: ComponentType<EmojiPickerProps>;
}

/** The props of `EmojiPicker`, which is open while it is mounted. */
export interface EmojiPickerProps {
  /** Makes it a popup next to this element. Default: a dialog in the middle. */
  anchor?: HTMLElement;
  /** `onClose` follows. */
  onPick: (emoji: string) => void;
  onClose: () => void;
}
