import type { Info, Member } from "@quorate/client";
import type { ComponentType } from "react";
import type { ReportTarget } from "../hooks/people/contact.js";
import type { GroupKind } from "../hooks/people/create.js";

/** The replaceable components for people and groups. */
export interface PeopleComponents {
  AccountSettings: ComponentType<object>;
  Contacts: ComponentType<object>;
  GroupSettings: ComponentType<GroupSettingsProps>;
  JoinDialog: ComponentType<JoinDialogProps>;
  MemberMenu: ComponentType<MemberMenuProps>;
  Members: ComponentType<MembersProps>;
  NewChatDialog: ComponentType<NewChatDialogProps>;
  ProfileDialog: ComponentType<ProfileDialogProps>;
  ReportDialog: ComponentType<ReportDialogProps>;
  UserPicker: ComponentType<UserPickerProps>;
}

/** The props of `GroupSettings`. */
export interface GroupSettingsProps {
  conversation: string;
  onClose: () => void;
}

/** The props of `JoinDialog`. */
export interface JoinDialogProps {
  /** The group to join. Without it, the dialog asks for an id. */
  conversation?: string;
  /** What is known of that group already. */
  info?: Info;
  /** Called when the user is a member, or can enter the room. */
  onJoined?: (conversation: string) => void;
  onClose: () => void;
}

/** The props of `MemberMenu`. */
export interface MemberMenuProps {
  conversation: string;
  user: string;
  /** Absent in a room. */
  member?: Member;
}

/** The props of `Members`. */
export interface MembersProps {
  conversation: string;
  /** Called after the user has left or dissolved the group. */
  onLeft?: () => void;
}

/** The props of `NewChatDialog`. */
export interface NewChatDialogProps {
  /** The kinds of groups to offer. Default: all. Only "work" includes direct chats. */
  kinds?: readonly GroupKind[];
  onCreated: (conversation: string) => void;
  onClose: () => void;
}

/** The props of `ProfileDialog`. */
export interface ProfileDialogProps {
  user: string;
  onClose: () => void;
}

/** The props of `ReportDialog`. */
export interface ReportDialogProps {
  /** `{ conversation, id }` for a message, or `{ user }`. */
  target: ReportTarget;
  onClose: () => void;
}

/** The props of `UserPicker`. */
export interface UserPickerProps {
  label: string;
  /** The ids of the chosen users. */
  value: readonly string[];
  onChange: (users: string[]) => void;
  /** Users who are not suggested. */
  exclude?: readonly string[];
  autoFocus?: boolean;
}
