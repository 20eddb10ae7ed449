import { memo, useEffect, useState, type ReactNode } from "react";
import ReactMarkdown, { type Components } from "react-markdown";
import remarkBreaks from "remark-breaks";
import remarkGfm from "remark-gfm";
import { useStable } from "../hooks/resource.js";
import { MessageBoundary } from "./boundary.js";
import { Link, PlainText } from "./text.js";

/** The props of `Markdown`. */
export interface MarkdownProps {
  text: string;
  /** Whether the text still grows. */
  streaming?: boolean;
}

const plugins = [remarkGfm, remarkBreaks];

const components: Components = {
  a: Link,
  // Loading a picture would tell its host who reads the message.
  img: ({ src, alt }) => <Link href={src}>{alt || src}</Link>,
  input: ({ checked }) => (checked ? "☑" : "☐"),
  pre: ({ children }) => (
    <pre dir="ltr" tabIndex={0}>
      {children}
    </pre>
  ),
  table: ({ children }) => <table tabIndex={0}>{children}</table>,
};

/**
 * The parser's time grows with the square of the markers in a block, and of the nesting depth.
 * Anyone can send Markdown, so a text that could freeze its readers' pages is shown as plain text.
 */
function isTooComplex(text: string): boolean {
  const count = (block: string, pattern: RegExp) =>
    block.match(pattern)?.length ?? 0;
  const squares = text
    .split(/\n[ \t]*\n/)
    .reduce(
      (sum, block) =>
        sum + count(block, /[*~[\]<|\n]|(?<![a-z\d])_|_(?![a-z\d])/gi) ** 2,
      0,
    );
  const items =
    text.match(/^(?:[ \t]*(?:>|[-+*](?=\s)|\d+[.)](?=\s)))+/gm) ?? [];
  return (
    squares > 1200 ** 2 ||
    count(items.join(""), /[>*+.)-]/g) > 1200 ||
    /[!-~]{2000}/.test(text)
  );
}

const Parsed = memo(function Parsed({ text }: { text: string }) {
  if (isTooComplex(text)) return <PlainText text={text} />;
  return (
    <MessageBoundary version={text} fallback={<PlainText text={text} />}>
      <ReactMarkdown remarkPlugins={plugins} components={components}>
        {text}
      </ReactMarkdown>
    </MessageBoundary>
  );
});

/** GitHub-flavoured Markdown. HTML stays text, pictures become links, and links cannot run scripts. */
export function Markdown({ text, streaming }: MarkdownProps): ReactNode {
  const [shown, setShown] = useState(text);
  const catchUp = useStable(() => setShown(text));
  const behind = streaming && shown !== text;
  useEffect(() => {
    if (!behind) return;
    // Each update parses the whole text, so a longer one is updated less often.
    const timer = setTimeout(catchUp, 30 + shown.length / 50);
    return () => clearTimeout(timer);
  }, [behind, shown, catchUp]);
  return (
    <div className="qr-markdown" dir="auto" aria-busy={streaming}>
      <Parsed text={streaming ? shown : text} />
    </div>
  );
}
