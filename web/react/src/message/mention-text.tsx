import type { Message } from "@quorate/client";
import type { ReactNode } from "react";
import { useMentionSpans } from "../hooks/compose/mentions.js";
import { erased } from "../hooks/people-watcher.js";
import { useUser } from "../hooks/provider.js";
import { useNavigation } from "../navigation.js";
import { PlainText, linkMarks, paragraph } from "./text.js";

interface MessageTextProps {
  message: Pick<Message, "mentions" | "mentionAll">;
  text: string;
}

/** Like `PlainText`, and it highlights a message's mentions. */
export function MessageText(props: MessageTextProps): ReactNode {
  const { mentions, mentionAll } = props.message;
  // Only such rows follow people's names.
  return mentions.length > 0 || mentionAll ? (
    <MentioningText {...props} />
  ) : (
    <PlainText text={props.text} />
  );
}

function MentioningText({ message, text }: MessageTextProps): ReactNode {
  const self = useUser();
  const { openProfile } = useNavigation();
  const marks = useMentionSpans(message, text).map(({ start, end, user }) => {
    const props = {
      className: "qr-at",
      "data-own": !user || user === self || undefined,
      children: text.slice(start, end),
    };
    const node =
      user && user !== erased && openProfile ? (
        <button
          key={start}
          type="button"
          onClick={() => openProfile(user)}
          {...props}
        />
      ) : (
        <span key={start} {...props} />
      );
    return { start, end, node };
  });
  return paragraph(
    text,
    [...marks, ...linkMarks(text)].sort((a, b) => a.start - b.start),
  );
}
