// The defaults of the replaceable components for calls and live rooms.
import { screen } from "../on-demand.js";

export { CallButtons } from "./buttons.js";
export { IncomingCall } from "./incoming.js";
export { CallRecord } from "./record.js";
export { CallScreen } from "./screen.js";

/** A dialog that asks which members of a group to call. */
export const CallPicker = /* @__PURE__ */ screen("CallPicker");

/** A live room's number of viewers, and its likes. */
export const LiveRoomBar = /* @__PURE__ */ screen("LiveRoomBar");

/** A dialog with a live room's viewers. */
export const Viewers = /* @__PURE__ */ screen("Viewers");
