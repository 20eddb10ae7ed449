import type { Message, TimelineTarget } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { useChat } from "../hooks/chats.js";
import { useUnreadThreads } from "../hooks/find/threads.js";
import { useUser } from "../hooks/provider.js";
import { IconButton } from "../icon.js";
import { indexAt } from "./rows.js";

/** The unread count on the button that jumps to the end, and a button that jumps to the first unread mention. */
export function UnreadBelow({
  conversation,
  thread,
  messages,
  onJump,
}: {
  conversation: string;
  thread?: string;
  messages: readonly Message[];
  onJump: (target: TimelineTarget) => void;
}): ReactNode {
  const strings = useStrings();
  const user = useUser();
  const chat = useChat(thread ? "" : conversation);
  const followed = useUnreadThreads(conversation).find(
    ({ root }) => root?.id === thread,
  );
  const cursor = thread ? followed : chat;
  // A room and a thread that is not followed have no unread count. There, it counts what has arrived since the user scrolled up.
  const [newestSeen] = useState(messages.at(-1)?.seq ?? 0n);
  const readSeq = cursor?.readSeq ?? newestSeen;
  const fresh = messages
    .slice(indexAt(messages, readSeq + 1n))
    .filter(({ from, recalled }) => from !== user && !recalled);
  const unread = Number(cursor?.unread ?? fresh.length);
  const mention =
    chat?.mentions.find(({ seq }) => seq > readSeq) ??
    fresh.find((one) => one.mentionAll || one.mentions.includes(user));
  return (
    <>
      {mention && (
        <IconButton
          icon="mentionList"
          className="qr-to-mention"
          label={strings.jumpToMention}
          onClick={() => onJump({ seq: mention.seq })}
        />
      )}
      {unread > 0 && (
        <span
          className="qr-count"
          role="img"
          aria-label={strings.unread(unread)}
        >
          {unread > 999 ? "999+" : unread}
        </span>
      )}
    </>
  );
}
