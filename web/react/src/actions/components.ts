// The defaults of the replaceable components for actions on messages.
import { onDemand } from "../on-demand.js";

/** A dialog in which the user writes a poll. Closing it keeps what they have written. */
export const PollEditor = onDemand(
  async () => (await import("./poll-editor.js")).PollEditor,
);
