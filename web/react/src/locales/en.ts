import { actionsEn } from "./actions.js";
import { callsEn } from "./calls.js";
import { composeEn } from "./compose.js";
import { discoverEn } from "./discover.js";
import { findEn } from "./find.js";
import { mediaEn } from "./media.js";
import { peopleEn } from "./people.js";
import { count } from "./plural.js";
import { widgetEn } from "./widget.js";

/** The texts that every translation must have. */
const required = {
  // General
  cancel: "Cancel",
  close: "Close",
  loading: "Loading…",
  you: "You",
  connecting: "Connecting…",
  reconnecting: "No connection. Messages will be sent later.",
  signedOut: (reason: string) => `Signed out: ${reason}`,

  // Chat list and search
  chats: "Chats",
  noChats: "No chats yet",
  chooseChat: "Choose a chat, or start a new one",
  draft: "Draft",
  muted: "Muted",
  pinned: "Pinned",
  mentioned: "You were mentioned",
  unread: (n: number) => `${n} unread`,
  newChat: "New chat",
  people: "People",
  peopleHint: "User ids (case-sensitive), separated by commas",
  unnamedGroup: "Unnamed group",
  groupName: "Group name",
  optional: "Optional",
  start: "Start",
  search: "Search messages",
  searchChat: "Search this chat",
  results: "Search results",
  noResults: "No messages found",

  // Header and members
  back: "Back to chats",
  chatOptions: "Chat options",
  pin: "Pin",
  unpin: "Unpin",
  mute: "Mute",
  unmute: "Unmute",
  online: "Online",
  offline: "Offline",
  lastSeen: (when: string) => `Last seen ${when}`,
  typing: (name: string, others: number) =>
    others
      ? `${name} and ${count(others, "other")} are typing…`
      : `${name} is typing…`,
  members: "Members",
  memberCount: (n: number) => count(n, "member"),
  owner: "Owner",
  manager: "Manager",
  addPeople: "Add people by id",
  add: "Add",
  remove: "Remove",
  confirmRemove: (name: string) => `Remove ${name} from this group?`,
  leave: "Leave group",
  confirmLeave: "You will no longer see this group's messages.",

  // Messages
  messages: "Messages",
  noMessages: "No messages yet",
  newMessages: "New messages",
  jumpToLatest: "Jump to latest",
  thread: "Thread",
  threadReplies: "Replies",
  noReplies: "No replies yet",
  replies: (n: number) => count(n, "reply", "replies"),
  earlierMessage: "Earlier message",
  sending: "Sending…",
  notSent: (reason: string) => `Not sent: ${reason}`,
  sent: "Sent",
  seen: "Seen",
  seenBy: (read: number, all: number) => `Seen by ${read} of ${all}`,
  edited: "Edited",
  stopped: "Stopped",
  forwarded: "Forwarded",
  disappearing: "Disappearing message",
  recalled: "Message recalled",
  unsupported: "This message cannot be shown here",

  // Actions on a message
  react: "React",
  reply: "Reply",
  replyInThread: "Reply in thread",
  moreActions: "More actions",
  copy: "Copy text",
  edit: "Edit",
  recall: "Recall",
  deleteForMe: "Delete for me",
  confirmDelete:
    "The message will be deleted on all your devices. Others will still see it.",
  retry: "Retry",
  discard: "Discard",
  stop: "Stop generating",

  // Attachments, polls and calls
  image: "Photo",
  audio: "Voice message",
  video: "Video",
  file: "File",
  location: "Location",
  merged: "Chat history",
  messageCount: (n: number) => count(n, "message"),
  unavailable: "Not available",
  openOriginal: "Open original",
  play: "Play",
  pause: "Pause",
  position: "Position",
  poll: "Poll",
  votes: (n: number) => count(n, "vote"),
  multipleChoice: "Multiple choice",
  anonymous: "Anonymous",
  pollClosed: "Closed",
  voiceCall: "Voice call",
  videoCall: "Video call",
  answered: "Answered",
  declined: "Declined",
  cancelled: "Cancelled",
  missed: "No answer",

  // Composer
  message: "Message",
  send: "Send",
  save: "Save",
  attach: "Attach files",
  editing: "Editing",
  replyingTo: (name: string) => `Replying to ${name}`,
  tooLong: (n: number) => `This message is ${count(n, "character")} too long.`,
  sendAsFile: "Send as a file",
  record: "Record a voice message",
  recording: "Recording",
  noMicrophone:
    "Cannot record. Connect a microphone, and allow this page to use it.",
};

/** The English texts. */
export const en = {
  ...required,
  ...actionsEn,
  ...callsEn,
  ...composeEn,
  ...discoverEn,
  ...findEn,
  ...mediaEn,
  ...peopleEn,
  ...widgetEn,
  editedBy: (name: string) => `Edited by ${name}`,
  cannotShow: "This could not be shown.",
  cannotLoad: "This could not be loaded. Check your connection.",
};

/** All texts of the components. */
export type AllStrings = typeof en;

/** A translation of the components. The built-in texts stand in for the optional ones. */
export type Strings = typeof required & Partial<AllStrings>;
