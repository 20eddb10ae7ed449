import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { unsentLabels } from "../headless/chats.js";
import type { UnsentWork } from "../hooks/unsent-work-list.js";
import { Icon } from "../icon.js";

interface UnreadMarksProps {
  unread: number;
  mentioned?: boolean;
  /** The numbers of threads and topics with unread messages. */
  threads?: number;
  topics?: number;
  /** The user has marked it as unread. */
  marked?: boolean;
  muted?: boolean;
  unsent?: UnsentWork["state"];
}

const unsentIcons = {
  refused: "warning",
  waiting: "clock",
  draft: "edit",
} as const;

/** The badges of a chat, a topic or a thread. */
export function UnreadMarks({
  unread,
  mentioned,
  threads = 0,
  topics = 0,
  marked,
  muted,
  unsent,
}: UnreadMarksProps): ReactNode {
  const strings = useStrings();
  const mark = (className: string, label: string, content?: ReactNode) => (
    <span
      className={className}
      data-muted={muted || undefined}
      role="img"
      aria-label={label}
    >
      {content}
    </span>
  );
  return (
    <>
      {unsent &&
        mark(
          `qr-work qr-work-${unsent}`,
          strings[unsentLabels[unsent]],
          <Icon name={unsentIcons[unsent]} />,
        )}
      {mentioned && mark("qr-mention", strings.mentioned, "@")}
      {threads > 0 &&
        mark(
          "qr-mark",
          strings.unreadThreads(threads),
          <Icon name="threads" />,
        )}
      {topics > 0 &&
        mark("qr-mark", strings.unreadTopics(topics), <Icon name="topic" />)}
      {unread > 0
        ? mark(
            "qr-badge",
            strings.unread(unread),
            unread > 999 ? "999+" : unread,
          )
        : marked && mark("qr-badge qr-dot", strings.markedUnread)}
    </>
  );
}
