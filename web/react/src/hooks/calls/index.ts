export type {
  CallEnd,
  CallPeer,
  CurrentCall,
  SavedCall,
} from "./active-call.js";
export type { CallActions, CallsState } from "./call-manager.js";
export { useCallMedia, useCalls, useStartCall } from "./calls.js";
export { useLiveRoom, useViewers, type LiveRoomState } from "./live-room.js";
export type * from "./media.js";
export { callSignalType } from "./presence.js";
export {
  useRecentRooms,
  useRememberRoom,
  type RecentRoom,
} from "./recent-rooms.js";
