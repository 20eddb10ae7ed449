import "./platform.js";

// The messages and enums of the protocol have the names of wire/quorate.proto.
// Its Conversation is Info here, as in the Go client.
export * from "./gen/quorate_pb.js";
export type { Conversation as Info } from "./gen/quorate_pb.js";

export { withAccessors } from "./accessors.js";
export { isNeedlessMark, type Action, type ActionName } from "./actions.js";
export { startBot, type Bot, type BotOptions } from "./bot.js";
export { Calls, ringsFor } from "./calls.js";
export { ChatList, compareChats } from "./chat-list.js";
export { Client, connect, type ClientEvents } from "./client.js";
export {
  decodeProperties,
  encodeProperties,
  text,
  textOf,
  typingType,
  type Draft,
} from "./content.js";
export { parseJson, stringifyJson } from "./json.js";
export {
  Conversation,
  type ConversationInput,
  type ConversationName,
  type ConversationParams,
  type SendOptions,
  type SendOptionsInput,
} from "./conversation.js";
export { QuorateError, codeOf, errorOf, type Code } from "./errors.js";
export type { FileSource } from "./file-source.js";
export type { TransferOptions, UploadOptions } from "./files.js";
export { prepareForward, prepareMerged, readMerged } from "./forward.js";
export { IndexedDBStore } from "./indexeddb-store.js";
export type { DraftInput, ElementInput, Input, Properties } from "./input.js";
export type { CallOptions } from "./link.js";
export type { Live, LiveEvents } from "./live.js";
export { LiveRoom } from "./live-room.js";
export { LocalTimeline } from "./local-timeline.js";
export type { ClientLog, ClientLogLevel } from "./log.js";
export { MemoryStore } from "./memory-store.js";
export type {
  MessageBatch,
  MessageStream,
  MessageStreamOptions,
} from "./message-stream.js";
export type {
  Fetch,
  FetchResponse,
  Options,
  Socket,
  Transport,
} from "./options.js";
export { Outbox } from "./outbox.js";
export { ownedStore } from "./owned-store.js";
export { People } from "./people.js";
export { fromPlain, toPlain, type Plain } from "./plain.js";
export type { Answer, Name, Params } from "./requests.js";
export { countMatches } from "./search.js";
export type {
  LocalChanges,
  Owned,
  Owner,
  Store,
  Tables,
  Unsent,
  UnsentFile,
} from "./store.js";
export type { Stream } from "./stream.js";
export type { Subscription } from "./subscription.js";
export { communityOf, type ThreadFilter } from "./threads.js";
export type { Thumbnail, ThumbnailOptions } from "./thumbnails.js";
export {
  Timeline,
  type TimelineOptions,
  type TimelineSnapshot,
} from "./timeline.js";
export type { TimelineTarget } from "./timeline-target.js";
export { signToken, type TokenRequest } from "./token.js";
export type {
  Attachment,
  EditableContent,
  EditableInput,
} from "./unsent-content.js";
