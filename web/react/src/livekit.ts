"use client";

// The entry point @quorate/react/livekit. Nothing else in the kit may import it or livekit-client.
import type { CallMedia } from "./hooks/calls/media.js";

/** Carries calls through the app's LiveKit server. Give it to `Chat` as `callMedia`. It loads `livekit-client` at the first call. */
export const liveKit: CallMedia = async (options) =>
  (await import("./calls/livekit-connection.js")).connect(options);
