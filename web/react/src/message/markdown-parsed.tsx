import { memo, type ComponentType } from "react";
import ReactMarkdown, { type Components } from "react-markdown";
import remarkBreaks from "remark-breaks";
import remarkGfm from "remark-gfm";
import type { MessageBoundary } from "./boundary.js";
import { isTooComplex } from "./markdown-limits.js";
import type * as texts from "./text.js";

const plugins = [remarkGfm, remarkBreaks];

/** The kit's components. Importing them would split the first load into several small chunks. */
type Parts = Pick<typeof texts, "Link" | "Linked" | "PlainText"> & {
  Boundary: typeof MessageBoundary;
};

const componentsOf = ({ Link, Linked }: Parts): Components => ({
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
});

/** Returns a component that parses and renders Markdown. */
export function parserWith(parts: Parts): ComponentType<{ text: string }> {
  const { PlainText, Boundary } = parts;
  const components = componentsOf(parts);
  return memo(function Parsed({ text }: { text: string }) {
    if (isTooComplex(text)) return <PlainText text={text} />;
    return (
      <Boundary version={text} fallback={<PlainText text={text} />}>
        <ReactMarkdown remarkPlugins={plugins} components={components}>
          {text}
        </ReactMarkdown>
      </Boundary>
    );
  });
}
