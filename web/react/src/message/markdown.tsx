import { memo, useEffect, useState, type ReactNode } from "react";
import ReactMarkdown, { type Components } from "react-markdown";
import remarkBreaks from "remark-breaks";
import remarkGfm from "remark-gfm";
import { useStable } from "../hooks/resource.js";
import { MessageBoundary } from "./boundary.js";
import { isTooComplex } from "./markdown-limits.js";
import { Link, PlainText } from "./text.js";
import type { MarkdownProps } from "../props.js";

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
