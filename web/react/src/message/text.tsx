import type { Message } from "@quorate/client";
import type { ReactNode } from "react";
import { useMentionSpans } from "../hooks/compose/mentions.js";
import { erased } from "../hooks/people-watcher.js";
import { useUser } from "../hooks/provider.js";
import { useNavigation } from "../navigation.js";
import { findLinks } from "./links.js";

/** A link that opens in a new tab. With any scheme but http, https and mailto, it is only its text. */
export function Link({
  href = "",
  children,
}: {
  href?: string;
  children?: ReactNode;
}): ReactNode {
  if (!/^(https?:\/\/|mailto:)/i.test(href)) return children;
  return (
    <a
      href={href}
      title={href}
      target="_blank"
      rel="noopener noreferrer nofollow ugc"
    >
      {children}
    </a>
  );
}

/** A part of a text that is shown as something else. */
interface Mark {
  start: number;
  end: number;
  node: ReactNode;
}

function linkMarks(text: string): Mark[] {
  return findLinks(text).map(({ start, end, href }) => ({
    start,
    end,
    node: (
      <Link key={start} href={href}>
        {text.slice(start, end)}
      </Link>
    ),
  }));
}

/** Of marks that overlap, the first is shown. */
function withMarks(text: string, marks: Mark[]): ReactNode {
  if (marks.length === 0) return text;
  const parts: ReactNode[] = [];
  let done = 0;
  for (const { start, end, node } of marks) {
    if (start < done) continue;
    parts.push(text.slice(done, start), node);
    done = end;
  }
  // A page translator replaces text nodes, so React must not change those among links.
  return (
    <span key={text + marks.map(({ end }) => end).join()}>
      {parts}
      {text.slice(done)}
    </span>
  );
}

function paragraph(text: string, marks: Mark[]): ReactNode {
  return (
    <p className="qr-text" dir="auto">
      {withMarks(text, marks)}
    </p>
  );
}

/** A text with its links, inside a paragraph. */
export function Linked({ text }: { text: string }): ReactNode {
  return withMarks(text, linkMarks(text));
}

/** What a user wrote, character for character. Web and e-mail addresses become links. */
export function PlainText({ text }: { text: string }): ReactNode {
  return paragraph(text, linkMarks(text));
}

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
