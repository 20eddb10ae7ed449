import type { MessageInitShape } from "@bufbuild/protobuf";
import type { Request, RequestSchema, Response } from "./gen/quorate_pb.js";

/** Any request of wire/quorate.proto. */
export type AnyName = NonNullable<Request["op"]["case"]>;

/** The requests that `Client.call` takes. The others are `subscribe`, `messages` and `close`. */
export type Name = Exclude<
  AnyName,
  "subscribe" | "unsubscribe" | "watchMessages" | "closeSession"
>;

/** The fields of a request. Each may be left out. */
export type Params<N extends AnyName> = Extract<
  Extract<
    MessageInitShape<typeof RequestSchema>,
    { $typeName?: undefined }
  >["op"],
  { case: N }
>["value"];

/** What a request is answered with. */
export type Answer<N extends AnyName> = Extract<
  Response["result"],
  { case: (typeof requests)[N][0] }
>["value"];

/**
 * How a request keeps its order:
 *
 * - `conversation`, `user`: it is a command with a number, which counts in that lane;
 * - `free`: it has no order, and is harmless to repeat;
 * - any other: it has no number, but the last one wins, so those of one word go one at a time.
 */
type Order =
  | "conversation"
  | "user"
  | "free"
  | "devices"
  | "rooms"
  | "chats"
  | "people"
  | "token"
  | "foreground";

/** For each request its answer and its order. A request that the protocol gains must be added, or this does not compile. */
export const requests = {
  createConversation: ["conversation", "conversation"],
  getConversation: ["conversation", "free"],
  listConversations: ["conversations", "free"],
  updateConversation: ["done", "conversation"],
  destroyConversation: ["done", "conversation"],
  addMembers: ["done", "conversation"],
  removeMembers: ["done", "conversation"],
  listMembers: ["members", "free"],
  setRole: ["done", "conversation"],
  sendMessage: ["sent", "conversation"],
  editMessage: ["done", "conversation"],
  recallMessage: ["done", "conversation"],
  appendMessage: ["appended", "conversation"],
  stopMessage: ["done", "conversation"],
  getStream: ["stream", "free"],
  history: ["messages", "free"],
  readLog: ["log", "free"],
  moveCursor: ["done", "free"],
  getCursors: ["cursors", "free"],
  getUnread: ["unreads", "free"],
  subscribe: ["subscribed", "free"],
  unsubscribe: ["done", "free"],
  blockConversation: ["done", "user"],
  enterRoom: ["done", "rooms"],
  leaveRoom: ["done", "rooms"],
  configureRoom: ["done", "conversation"],
  getRoom: ["room", "free"],
  setAttributes: ["done", "conversation"],
  changeCounters: ["counters", "conversation"],
  listViewers: ["viewers", "free"],
  markViewers: ["done", "rooms"],
  mute: ["done", "conversation"],
  closeSession: ["done", "free"],
  setDevice: ["done", "devices"],
  removeDevice: ["done", "devices"],
  setQuiet: ["done", "conversation"],
  getConversations: ["conversationList", "free"],
  setPolicy: ["done", "conversation"],
  requestJoin: ["asked", "conversation"],
  decideJoin: ["done", "conversation"],
  listJoinRequests: ["joinRequests", "free"],
  markRequestsRead: ["done", "user"],
  ban: ["done", "conversation"],
  listBans: ["bans", "free"],
  setMember: ["done", "conversation"],
  getMembers: ["members", "free"],
  getMessages: ["messages", "free"],
  react: ["done", "conversation"],
  listReactors: ["users", "free"],
  setExtensions: ["extensions", "conversation"],
  getExtensions: ["extensions", "free"],
  sendReceipts: ["done", "free"],
  getReceipts: ["receipts", "free"],
  listReaders: ["users", "free"],
  pinMessage: ["done", "conversation"],
  listPinned: ["messages", "free"],
  listThreads: ["threads", "free"],
  followThread: ["done", "conversation"],
  markThreadRead: ["done", "conversation"],
  listThreadFollowers: ["users", "free"],
  listFollowedThreads: ["threads", "free"],
  listMentions: ["mentions", "free"],
  createTopic: ["conversation", "conversation"],
  deleteTopics: ["done", "conversation"],
  listTopics: ["topics", "free"],
  prepareForward: ["preparedForward", "free"],
  getMerged: ["messages", "free"],
  vote: ["done", "conversation"],
  closePoll: ["done", "conversation"],
  listVoters: ["users", "free"],
  scheduleMessage: ["scheduled", "conversation"],
  cancelScheduled: ["done", "conversation"],
  listScheduled: ["scheduledPage", "free"],
  setDisappearing: ["done", "conversation"],
  searchMessages: ["foundMessages", "free"],
  searchFriends: ["people", "free"],
  searchGroups: ["foundGroups", "free"],
  searchMembers: ["foundMembers", "free"],
  listChats: ["chats", "free"],
  watchChats: ["done", "chats"],
  watchMessages: ["done", "free"],
  setChats: ["done", "user"],
  setNotify: ["done", "user"],
  hideMessages: ["done", "conversation"],
  clearHistory: ["done", "conversation"],
  markAllRead: ["done", "user"],
  changeLabel: ["done", "user"],
  listLabels: ["labels", "free"],
  setProfile: ["done", "user"],
  getPeople: ["people", "free"],
  watchPeople: ["done", "people"],
  setStatus: ["done", "user"],
  openPair: ["conversation", "free"],
  addFriend: ["asked", "user"],
  decideFriend: ["done", "user"],
  removeFriends: ["done", "user"],
  blockUsers: ["done", "user"],
  setFriend: ["done", "user"],
  listContacts: ["people", "free"],
  kickUser: ["done", "user"],
  report: ["done", "free"],
  startCall: ["callStarted", "conversation"],
  acceptCall: ["done", "conversation"],
  rejectCall: ["done", "conversation"],
  cancelCall: ["done", "conversation"],
  getCall: ["call", "free"],
  listCalls: ["calls", "free"],
  getCallToken: ["callToken", "free"],
  listDevices: ["devices", "free"],
  signOut: ["done", "user"],
  refreshToken: ["refreshed", "token"],
  setForeground: ["done", "foreground"],
  beginUpload: ["upload", "free"],
  finishUpload: ["uploaded", "free"],
  getFileLinks: ["fileLinks", "free"],
} as const satisfies Record<
  AnyName,
  readonly [NonNullable<Response["result"]["case"]>, Order]
>;

/** A request with its fields: `name` tells the type of `params`. */
export type Operation = {
  [N in AnyName]: { name: N; params: Params<N> };
}[AnyName];

/** Where a request stands in line. */
export interface Place {
  /** Requests with one key keep their order. Undefined: it has none. */
  key?: string;
  /** The log that its answer tells of: a conversation, or "" for the user's. Only numbered commands have one. */
  log?: string;
}

/** Says where a request stands in line. */
export function placeOf(op: Operation): Place {
  const order = requests[op.name][1];
  if (order === "free" || isTransient(op)) return {};
  if (order === "user") return { key: "user", log: "" };
  if (order !== "conversation") return { key: order };
  const log =
    op.name === "createConversation"
      ? op.params.id
      : (op.params as { conversation?: string }).conversation;
  // Without an id it is a unique creation, which is harmless to repeat, or it is refused.
  return log ? { key: `conversation ${log}`, log } : {};
}

/** Tells whether a request is a transient message, which must not be sent twice. */
export function isTransient(op: Operation): boolean {
  return op.name === "sendMessage" && op.params.transient === true;
}
