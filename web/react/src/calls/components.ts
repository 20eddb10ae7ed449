// The defaults of the replaceable components for calls and live rooms.
import { onDemand } from "../on-demand.js";

export { CallButtons } from "./buttons.js";
export { IncomingCall } from "./incoming.js";
export { CallRecord } from "./record.js";
export { CallScreen } from "./screen.js";

/** A dialog that asks which members of a group to call. */
export const CallPicker = onDemand(
  async () => (await import("./picker.js")).CallPicker,
);

/** A live room's number of viewers, and its likes. */
export const LiveRoomBar = onDemand(
  async () => (await import("./live-room.js")).LiveRoomBar,
);

/** A dialog with a live room's viewers. */
export const Viewers = onDemand(
  async () => (await import("./live-room.js")).Viewers,
);
