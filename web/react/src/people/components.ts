// The defaults of the replaceable components for people and groups.
import { screen } from "../on-demand.js";

/** The user's own profile, privacy settings and devices. */
export const AccountSettings = /* @__PURE__ */ screen("AccountSettings");

/** Friends, requests and blocked users. */
export const Contacts = /* @__PURE__ */ screen("Contacts");

/** A dialog with those settings of a group that the user may change. */
export const GroupSettings = /* @__PURE__ */ screen("GroupSettings");

/** Finds a group by its id, and joins it or asks to. */
export const JoinDialog = /* @__PURE__ */ screen("JoinDialog");

/** A menu of what the user may do to a member: appoint, mute, remove and ban. */
export const MemberMenu = /* @__PURE__ */ screen("MemberMenu");

/** A group's description and members, with the actions that the user's rank allows. */
export const Members = /* @__PURE__ */ screen("Members");

/** Starts a direct chat, a group, a community or a live room. */
export const NewChatDialog = /* @__PURE__ */ screen("NewChatDialog");

/** Another user's profile, with the actions on them. */
export const ProfileDialog = /* @__PURE__ */ screen("ProfileDialog");

/** Reports a message or a user to the app's moderators. */
export const ReportDialog = /* @__PURE__ */ screen("ReportDialog");

/** Chooses users from friends and chats, by name or by id. */
export const UserPicker = /* @__PURE__ */ screen("UserPicker");
