// One chunk for all of these screens: they share most of their code, and open each other.
export { AccountSettings } from "./account-settings.js";
export { Contacts } from "./contacts.js";
export { GroupSettings } from "./group-settings.js";
export { JoinDialog } from "./join-dialog.js";
export { MemberMenu } from "./member-menu.js";
export { Members } from "./members.js";
export { NewChatDialog } from "./new-chat-dialog.js";
export { ProfileDialog } from "./profile-dialog.js";
export { ReportDialog } from "./report-dialog.js";
export { UserPicker } from "./user-picker.js";
