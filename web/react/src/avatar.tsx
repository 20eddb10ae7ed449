import { useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { hueIndexOf } from "./headless/theme.js";
import type { AvatarProps } from "./props.js";

/** Returns the class that gives an id its colour. */
export function hueOf(id: string): string {
  return `qr-hue-${hueIndexOf(id)}`;
}

let graphemes: Intl.Segmenter | undefined;

/** Returns a name's first character as a reader sees it, which may be several code points, like a flag. */
function initialOf(name: string): string {
  const text = name.trim().slice(0, 32);
  // Most names need no segmenter, and Firefox has had one only since 125.
  if (/^[ -~]{2}/.test(text) || !("Segmenter" in Intl))
    return /^(?:\p{RI}{2}|.\p{M}*)/u.exec(text)?.[0] ?? "";
  graphemes ??= new Intl.Segmenter();
  return graphemes.segment(text).containing(0)?.segment ?? "";
}

/** The picture or the initial of a user or a group. */
export function Avatar({
  id,
  name,
  url,
  group,
  online,
}: AvatarProps): ReactNode {
  const { strings, mediaUrl } = useConfig();
  const [broken, setBroken] = useState<string>();
  const src = url && mediaUrl?.(url);
  return (
    <span className={`qr-avatar ${hueOf(id)}`} data-group={group || undefined}>
      {src && src !== broken ? (
        <img
          src={src}
          alt=""
          referrerPolicy="no-referrer"
          onError={() => setBroken(src)}
        />
      ) : (
        <span aria-hidden>{initialOf(name)}</span>
      )}
      {online && (
        <span className="qr-online" role="img" aria-label={strings.online} />
      )}
    </span>
  );
}
