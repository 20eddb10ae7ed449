import type { ComponentType } from "react";
import type { LinkPreview } from "../hooks/compose/link-preview.js";
import type { Mentionable } from "../hooks/compose/mention-text.js";

/** The replaceable components for writing a message. */
export interface ComposeComponents {
  DisappearingDialog: ComponentType<ComposerDialogProps>;
  EmojiPicker: ComponentType<EmojiPickerProps>;
  LinkPreviewCard: ComponentType<LinkPreviewCardProps>;
  MentionPicker: ComponentType<MentionPickerProps>;
  ScheduleDialog: ComponentType<ComposerDialogProps>;
  ScheduledList: ComponentType<ComposerDialogProps>;
}

/** The props of `EmojiPicker`, which is open while it is mounted. */
export interface EmojiPickerProps {
  /** Makes it a popup next to this element. Default: a dialog in the middle. */
  anchor?: HTMLElement;
  /** `onClose` follows. */
  onPick: (emoji: string) => void;
  onClose: () => void;
}

/** The props of the dialogs that a composer opens. Each is open while it is mounted. */
export interface ComposerDialogProps {
  conversation: string;
  /** The id of the root, for a thread's composer. */
  thread?: string;
  onClose: () => void;
}

/** The props of `LinkPreviewCard`. */
export interface LinkPreviewCardProps {
  preview: LinkPreview;
}

/** The props of `MentionPicker`. The focus stays in the composer, which handles the keys. */
export interface MentionPickerProps {
  /** The id for the list box. That of an option is this, "-" and its index. */
  id: string;
  /** The user "" stands for all members. */
  suggestions: readonly Mentionable[];
  active: number;
  onPick: (suggestion: Mentionable) => void;
}
