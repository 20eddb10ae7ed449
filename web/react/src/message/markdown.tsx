import { useEffect, useState, type ReactNode } from "react";
import { useStable } from "../hooks/resource.js";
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
    // A page translator replaces text nodes. So it waits for a stream's end, and an edit replaces all.
    <div
      key={streaming ? "" : text}
      className="qr-markdown"
      dir="auto"
      translate={streaming ? "no" : undefined}
      aria-busy={streaming}
    >
      <Parsed text={streaming ? shown : text} />
    </div>
  );
}
