import type { ReactNode } from "react";
import { isSafeLink, splitText } from "../headless/text.js";
import { findLinks } from "./links.js";

/** A link that opens in a new tab. With any scheme but http, https and mailto, it is only its text. */
export function Link({
  href = "",
  children,
}: {
  href?: string;
  children?: ReactNode;
}): ReactNode {
  if (!isSafeLink(href)) return children;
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

/** Returns the marks for the links in a text. */
export function linkMarks(text: string): Mark[] {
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

function withMarks(text: string, marks: Mark[]): ReactNode {
  if (marks.length === 0) return text;
  // A page translator replaces text nodes, so React must not change those among links.
  return (
    <span key={text + marks.map(({ end }) => end).join()}>
      {splitText(text, marks, ({ node }) => node)}
    </span>
  );
}

/** Returns a text as a paragraph, with its marks. */
export function paragraph(text: string, marks: Mark[]): ReactNode {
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
