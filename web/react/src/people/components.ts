// The defaults of the replaceable components for people and groups.
import { onDemand } from "../on-demand.js";

const screens = () => import("./screens.js");

/** The user's own profile, privacy settings and devices. */
export const AccountSettings = onDemand(
  async () => (await screens()).AccountSettings,
);

/** Friends, requests and blocked users. */
export const Contacts = onDemand(async () => (await screens()).Contacts);

/** A dialog with those settings of a group that the user may change. */
export const GroupSettings = onDemand(
  async () => (await screens()).GroupSettings,
);

/** Finds a group by its id, and joins it or asks to. */
export const JoinDialog = onDemand(async () => (await screens()).JoinDialog);

/** A menu of what the user may do to a member: appoint, mute, remove and ban. */
export const MemberMenu = onDemand(async () => (await screens()).MemberMenu);

/** A group's description and members, with the actions that the user's rank allows. */
export const Members = onDemand(async () => (await screens()).Members);

/** Starts a direct chat, a group, a community or a live room. */
export const NewChatDialog = onDemand(
  async () => (await screens()).NewChatDialog,
);

/** Another user's profile, with the actions on them. */
export const ProfileDialog = onDemand(
  async () => (await screens()).ProfileDialog,
);

/** Reports a message or a user to the app's moderators. */
export const ReportDialog = onDemand(
  async () => (await screens()).ReportDialog,
);

/** Chooses users from friends and chats, by name or by id. */
export const UserPicker = onDemand(async () => (await screens()).UserPicker);
