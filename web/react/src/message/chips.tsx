import { useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { UnreadMarks } from "../find/unread-marks.js";
import { unsentLabels } from "../headless/chats.js";
import { useFeatures } from "../hooks/features.js";
import { useThreadUnread } from "../hooks/find/threads.js";
import {
  useMessageActions,
  useUnsentWork,
  type UnsentWork,
} from "../hooks/index.js";
import { useRights } from "../hooks/people/rights.js";
import { Icon } from "../icon.js";
import type { MessageViewProps } from "../props.js";
import { useMessageFrame } from "./frame.js";

/** What is below a bubble: reactions, the thread, and the button that stops a stream. */
export function Chips(): ReactNode {
  const { conversation, message } = useMessageFrame();
  const unsent = useUnsentWork(conversation, message.id);
  const { reactions, threadSummary, streaming } = message;
  if (!(reactions[0] ?? unsent ?? (threadSummary?.replies || streaming)))
    return null;
  return (
    <div className="qr-chips">
      <MessageReactions />
      <MessageThreadChip />
      <MessageStop />
    </div>
  );
}

/** A chip for each emoji with which somebody has reacted. */
export function MessageReactions(): ReactNode {
  const frame = useMessageFrame();
  return frame.message.reactions.length > 0 && <Reactions {...frame} />;
}

/** Opens a message's thread, if that has replies or unsent work. */
export function MessageThreadChip(): ReactNode {
  const frame = useMessageFrame();
  const { conversation, message, onOpenThread } = frame;
  const work = useUnsentWork(conversation, message.id)?.state;
  const replies = Number(message.threadSummary?.replies ?? 0);
  if (frame.unsent || !onOpenThread || !(replies || work)) return null;
  return <ThreadChip {...frame} replies={replies} work={work} />;
}

/** Stops a message that is being streamed. */
export function MessageStop(): ReactNode {
  const strings = useStrings();
  const { conversation, message } = useMessageFrame();
  const { stop } = useMessageActions(conversation, message);
  return (
    message.streaming && (
      <button type="button" className="qr-chip" onClick={stop}>
        {strings.stop}
      </button>
    )
  );
}

/** A click toggles the user's reaction. A right click, or a click of a user who may not react, shows who has reacted. */
function Reactions({ conversation, message }: MessageViewProps): ReactNode {
  const { ReactorList } = useConfig();
  const { toggleReaction } = useMessageActions(conversation, message);
  const { reactions } = useFeatures(conversation);
  const mayReact = useRights(conversation).may("react") && reactions;
  const [listed, list] = useState<string>();
  return (
    <>
      {message.reactions.map(({ emoji, count, own }) => (
        <button
          key={emoji}
          type="button"
          className="qr-chip qr-reaction"
          aria-pressed={own}
          aria-haspopup={mayReact ? undefined : "dialog"}
          onClick={() => (mayReact ? toggleReaction : list)(emoji)}
          onContextMenu={(event) => {
            event.preventDefault();
            list(emoji);
          }}
        >
          {`${emoji} ${count}`}
        </button>
      ))}
      {listed && (
        <ReactorList
          conversation={conversation}
          message={message}
          emoji={listed}
          onClose={() => list(undefined)}
        />
      )}
    </>
  );
}

function ThreadChip({
  conversation,
  message,
  replies,
  work,
  onOpenThread,
}: MessageViewProps & {
  replies: number;
  work?: UnsentWork["state"];
}): ReactNode {
  const strings = useStrings();
  const unread = useThreadUnread(conversation, message.id);
  return (
    <button
      type="button"
      className="qr-chip qr-replies"
      onClick={() => onOpenThread?.(message.id)}
    >
      <Icon name="chat" />
      {replies > 0 && <bdi>{strings.replies(replies)}</bdi>}
      {work && (
        <bdi className={work === "waiting" ? undefined : "qr-danger"}>
          {strings[unsentLabels[work]]}
        </bdi>
      )}
      <UnreadMarks {...unread} />
    </button>
  );
}
