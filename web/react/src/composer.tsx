import type { ReactNode } from "react";
import { ComposerFrame } from "./compose/frame.js";
import {
  ComposerAttach,
  ComposerInput,
  ComposerRecord,
  ComposerSchedule,
  ComposerSend,
} from "./compose/parts.js";
import type { ComposerProps } from "./props.js";

/** The message input, with replies, edits, mentions, emoji, attachments, polls and timed messages. Its children are further buttons. */
export function Composer({ children, ...props }: ComposerProps): ReactNode {
  return (
    <ComposerFrame {...props}>
      <ComposerAttach />
      <ComposerInput />
      {children}
      <ComposerSchedule />
      <ComposerRecord />
      <ComposerSend />
    </ComposerFrame>
  );
}
