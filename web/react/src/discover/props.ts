import type { ComponentType } from "react";

/** The replaceable components for the directory, invites and official accounts. */
export interface DiscoverComponents {
  AccountActions: ComponentType<AccountActionsProps>;
  Directory: ComponentType<DirectoryProps>;
  InviteDialog: ComponentType<InviteDialogProps>;
  InvitePreview: ComponentType<InvitePreviewProps>;
}

/** The props of `AccountActions`. */
export interface AccountActionsProps {
  account: string;
}

/** The props of `Directory`. */
export interface DirectoryProps {
  /** Called when the user is a member, or can enter the room. */
  onJoined?: (conversation: string) => void;
  onClose: () => void;
}

/** The props of `InviteDialog`. */
export interface InviteDialogProps {
  conversation: string;
  onClose: () => void;
}

/** The props of `InvitePreview`. */
export interface InvitePreviewProps extends DirectoryProps {
  code: string;
}
