import { memo } from "react";
import ReactMarkdown, { type Components } from "react-markdown";
import remarkBreaks from "remark-breaks";
import remarkGfm from "remark-gfm";
import { MessageBoundary } from "./boundary.js";
import { isTooComplex } from "./markdown-limits.js";
import { Link, Linked, PlainText } from "./text.js";

const plugins = [remarkGfm, remarkBreaks];

const components: Components = {
  a({ href, children, node }) {
    const { start, end } = node?.position ?? {};
    // The parser lets a bare address run on into Chinese.
    const bare =
      typeof children === "string" &&
      /^(https?:\/\/|www\.)/i.test(children) &&
      (!start || end!.offset! - start.offset! === children.length);
    return bare ? (
      <Linked text={children} />
    ) : (
      <Link href={href}>{children}</Link>
    );
  },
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

/** Parses and renders Markdown. */
export const Parsed = memo(function Parsed({ text }: { text: string }) {
  if (isTooComplex(text)) return <PlainText text={text} />;
  return (
    <MessageBoundary version={text} fallback={<PlainText text={text} />}>
      <ReactMarkdown remarkPlugins={plugins} components={components}>
        {text}
      </ReactMarkdown>
    </MessageBoundary>
  );
});
