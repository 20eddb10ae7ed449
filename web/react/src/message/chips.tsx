import { useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { UnreadMarks, unsentLabels } from "../find/unread-marks.js";
import { useThreadUnread } from "../hooks/find/threads.js";
import {
  useMessageActions,
  useUnsentWork,
  type UnsentWork,
} from "../hooks/index.js";
import { useRights } from "../hooks/people/rights.js";
import { Icon } from "../icon.js";
import type { MessageViewProps } from "../props.js";

/** What is below a bubble: reactions, the thread, and the button that stops a stream. */
export function Chips(props: MessageViewProps): ReactNode {
  const { conversation, message, onOpenThread } = props;
  const strings = useStrings();
  const { stop } = useMessageActions(conversation, message);
  const replies = Number(message.threadSummary?.replies ?? 0);
  const unsent = useUnsentWork(conversation, message.id)?.state;
  const threaded = replies > 0 || !!unsent;
  if (message.reactions.length === 0 && !threaded && !message.streaming)
    return null;
  return (
    <div className="qr-chips">
      {message.reactions.length > 0 && <Reactions {...props} />}
      {threaded && onOpenThread && (
        <ThreadChip {...props} replies={replies} unsent={unsent} />
      )}
      {message.streaming && (
        <button type="button" className="qr-chip" onClick={stop}>
          {strings.stop}
        </button>
      )}
    </div>
  );
}

/** A click toggles the user's reaction. A right click, or a click of a user who may not react, shows who has reacted. */
function Reactions({ conversation, message }: MessageViewProps): ReactNode {
  const { ReactorList } = useConfig();
  const { toggleReaction } = useMessageActions(conversation, message);
  const mayReact = useRights(conversation).may("react");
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
  unsent,
  onOpenThread,
}: MessageViewProps & {
  replies: number;
  unsent?: UnsentWork["state"];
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
      {unsent && (
        <bdi className={unsent === "waiting" ? undefined : "qr-danger"}>
          {strings[unsentLabels[unsent]]}
        </bdi>
      )}
      <UnreadMarks {...unread} />
    </button>
  );
}
