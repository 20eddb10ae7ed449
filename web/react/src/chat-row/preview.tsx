import { Preset, type Chat, type Message } from "@quorate/client";
import type { ReactNode } from "react";
import {
  useMessageLine,
  useWorkLine,
  type PreviewLine,
} from "../headless/chats.js";
import { useLatestTopic } from "../hooks/find/topics.js";
import type { UnsentWork } from "../hooks/unsent-work-list.js";

/** The state and the text of unsent work, as a row's preview. */
export function WorkPreview({ work }: { work: UnsentWork }): ReactNode {
  return <Preview {...useWorkLine(work)} />;
}

/** A chat's last message, or that of its latest topic. */
export function LastMessage({ chat }: { chat: Chat }): ReactNode {
  return chat.unreadTopics > 0 ||
    (!chat.last && chat.preset === Preset.COMMUNITY) ? (
    <CommunityPreview chat={chat} />
  ) : (
    <MessagePreview message={chat.last} direct={!!chat.peer} />
  );
}

/** Each text that changes has its own element, because a page translator replaces text nodes. */
function Preview({ label, danger, text, dir }: PreviewLine): ReactNode {
  return (
    <span className="qr-preview" dir={dir}>
      {label && (
        <span>
          <bdi className={danger ? "qr-danger" : undefined}>{label}</bdi>
          {": "}
        </span>
      )}
      <span>{text}</span>
    </span>
  );
}

function MessagePreview({
  message,
  direct,
  topic,
}: {
  message?: Message;
  direct?: boolean;
  topic?: string;
}): ReactNode {
  const line = useMessageLine(message, direct);
  return (
    <Preview
      {...line}
      label={[topic, line.label].filter(Boolean).join(" · ")}
    />
  );
}

/** A chat's last message is never that of a topic. */
function CommunityPreview({ chat }: { chat: Chat }): ReactNode {
  const topic = useLatestTopic(chat.conversation);
  if (topic === undefined && !chat.last) return <span className="qr-preview" />;
  return topic?.last &&
    topic.last.timestampMillis >= (chat.last?.timestampMillis ?? 0n) ? (
    <MessagePreview
      message={topic.last}
      topic={`# ${topic.conversation!.name}`}
    />
  ) : (
    <MessagePreview message={chat.last} />
  );
}
