// The rarely used screens, as one chunk. A chunk for each would also cut the first load into the many
// small files that they share with it, which compress badly.
export { ForwardDialog } from "./actions/forward-dialog.js";
export { PinnedList } from "./actions/pinned-list.js";
export { PollEditor } from "./actions/poll-editor.js";
export { ReactorList, ReaderList, VoterList } from "./actions/user-lists.js";
export { LiveRoomBar, Viewers } from "./calls/live-room.js";
export { CallPicker } from "./calls/picker.js";
export { DisappearingDialog } from "./compose/disappearing-dialog.js";
export { ScheduleDialog } from "./compose/schedule-dialog.js";
export { ScheduledList } from "./compose/scheduled-list.js";
export { ChatMenu } from "./find/chat-menu.js";
export { ChatPicker } from "./find/chat-picker.js";
export { FolderEditor } from "./find/folder-editor.js";
export { MentionList, ThreadList } from "./find/inbox.js";
export { SearchResults } from "./find/search-results.js";
export { TopicBar, TopicList } from "./find/topics.js";
export { scalePhoto } from "./media/scale.js";
export { AccountSettings } from "./people/account-settings.js";
export { Contacts } from "./people/contacts.js";
export { GroupSettings } from "./people/group-settings.js";
export { JoinDialog } from "./people/join-dialog.js";
export { MemberMenu } from "./people/member-menu.js";
export { Members } from "./people/members.js";
export { NewChatDialog } from "./people/new-chat-dialog.js";
export { ProfileDialog } from "./people/profile-dialog.js";
export { ReportDialog } from "./people/report-dialog.js";
export { UserPicker } from "./people/user-picker.js";
