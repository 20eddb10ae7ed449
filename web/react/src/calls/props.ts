import type { Call } from "@quorate/client";
import type { ComponentType } from "react";
import type { CurrentCall } from "../hooks/calls/active-call.js";
import type { CallMedia } from "../hooks/calls/media.js";

/** The replaceable components for calls and live rooms. */
export interface CallsComponents {
  CallButtons: ComponentType<CallButtonsProps>;
  CallPicker: ComponentType<CallPickerProps>;
  CallRecord: ComponentType<CallRecordProps>;
  CallScreen: ComponentType<CallScreenProps>;
  IncomingCall: ComponentType<IncomingCallProps>;
  LiveRoomBar: ComponentType<LiveRoomBarProps>;
  Viewers: ComponentType<ViewersProps>;
}

/** The props of `ChatRoot` that concern calls. */
export interface CallSettings {
  /** Carries audio and video, such as `liveKit` from `@quorate/react/livekit`. */
  callMedia?: CallMedia;
  /**
   * True offers calls even without `callMedia`, and so without sound. False also hides incoming calls, for an app
   * with its own call screens. Default: true if there is `callMedia`. Without it, `Chat` only shows incoming calls.
   */
  calls?: boolean;
}

/** The props of `CallButtons`. Give a conversation, or a user to call in their direct chat. */
export type CallButtonsProps = (
  | { conversation: string; user?: undefined }
  | { user: string; conversation?: undefined }
) & {
  /** Called when the user has started a call. */
  onCall?: () => void;
};

/** The props of `CallPicker`. */
export interface CallPickerProps {
  conversation: string;
  /** Who is chosen at first. Default: everybody in a group of up to eight. */
  users?: readonly string[];
  onClose: () => void;
}

/** The props of `CallRecord`. */
export interface CallRecordProps {
  conversation: string;
  call: Call;
}

/** The props of `CallScreen`. */
export interface CallScreenProps {
  call: CurrentCall;
}

/** The props of `IncomingCall`. */
export interface IncomingCallProps {
  call: Call;
}

/** The props of `LiveRoomBar`. */
export interface LiveRoomBarProps {
  conversation: string;
}

/** The props of `Viewers`. */
export interface ViewersProps {
  conversation: string;
  onClose: () => void;
}
