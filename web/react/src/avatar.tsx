import { useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { initialOf } from "./headless/initial.js";
import { hueIndexOf } from "./headless/theme.js";
import type { AvatarProps } from "./props.js";

/** Returns the class that gives an id its colour. */
export function hueOf(id: string): string {
  return `qr-hue-${hueIndexOf(id)}`;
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
