import { type ReactNode } from "react";
import { useStreamedText } from "../headless/text.js";
import { onDemand } from "../on-demand.js";
import { MessageBoundary } from "./boundary.js";
import { Link, Linked, PlainText } from "./text.js";
import type { MarkdownProps } from "../props.js";

const Parsed = /* @__PURE__ */ onDemand<{ text: string }>(
  async () =>
    (await import("./markdown-parsed.js")).parserWith({
      Link,
      Linked,
      PlainText,
      Boundary: MessageBoundary,
    }),
  PlainText,
);

/** GitHub-flavoured Markdown. HTML stays text, pictures become links, and links cannot run scripts. It shows the source until the parser is loaded. */
export function Markdown({ text, streaming }: MarkdownProps): ReactNode {
  const shown = useStreamedText(text, streaming);
  return (
    // A page translator replaces text nodes. So it waits for a stream's end, and an edit replaces all.
    <div
      key={streaming ? "" : text}
      className="qr-markdown"
      dir="auto"
      translate={streaming ? "no" : undefined}
      aria-busy={streaming}
    >
      <Parsed text={shown} />
    </div>
  );
}
