import type { Poll } from "@quorate/client";
import { useEffect, useState } from "react";
import type { Formats } from "../formats.js";
import { useStable } from "../hooks/resource.js";
import type { AllStrings } from "../locales/en.js";

/** Reports whether a URL from a user may be opened: only http, https and mailto. */
export const isSafeLink = (href: string) =>
  /^(https?:\/\/|mailto:)/i.test(href);

/** Returns the page that shows a location. */
export const mapUrlOf = ({
  latitude,
  longitude,
}: {
  latitude: number;
  longitude: number;
}) => `https://www.openstreetmap.org/?mlat=${latitude}&mlon=${longitude}`;

/** Cuts a text at some spans, and replaces each by what `show` returns. Of spans that overlap, the first is shown. */
export function splitText<Span extends { start: number; end: number }, Shown>(
  text: string,
  spans: readonly Span[],
  show: (span: Span, part: string) => Shown,
): (string | Shown)[] {
  const parts: (string | Shown)[] = [];
  let done = 0;
  for (const span of [...spans].sort((a, b) => a.start - b.start)) {
    const { start, end } = span;
    if (start < done) continue;
    parts.push(text.slice(done, start), show(span, text.slice(start, end)));
    done = end;
  }
  return [...parts, text.slice(done)];
}

/** Returns as much of a streamed text as should be parsed now. */
export function useStreamedText(text: string, streaming?: boolean): string {
  const [shown, setShown] = useState(text);
  const catchUp = useStable(() => setShown(text));
  const behind = streaming && shown !== text;
  useEffect(() => {
    if (!behind) return;
    // Each update parses the whole text, so a longer one is updated less often.
    const timer = setTimeout(catchUp, 30 + shown.length / 50);
    return () => clearTimeout(timer);
  }, [behind, shown, catchUp]);
  return streaming ? shown : text;
}

/** Returns the line below a poll's options. */
export function pollNoteOf(
  poll: Poll,
  { voters, closed }: { voters: number; closed: boolean },
  strings: AllStrings,
  formats: Formats,
): string {
  return [
    strings.votes(voters),
    poll.multiple && strings.multipleChoice,
    poll.anonymous && strings.anonymous,
    closed
      ? strings.pollClosed
      : poll.closesMillis > 0n &&
        strings.pollCloses(formats.format("full", poll.closesMillis)),
  ]
    .filter(Boolean)
    .join(" · ");
}
