import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { Link } from "../message/text.js";
import type { LinkPreviewCardProps } from "./props.js";

/** Describes a linked page. Its sender has chosen the texts, so it always shows the link's real host. */
export function LinkPreviewCard({ preview }: LinkPreviewCardProps): ReactNode {
  const { mediaUrl } = useConfig();
  const { url, title, description, image } = preview;
  const picture = image && mediaUrl?.(image);
  return (
    <div className="qr-link-preview">
      <div className="qr-row-body">
        <small dir="ltr">{hostOf(url)}</small>
        <b dir="auto">
          <Link href={url}>{title}</Link>
        </b>
        {description && <p dir="auto">{description}</p>}
      </div>
      {picture && (
        <img src={picture} alt="" loading="lazy" referrerPolicy="no-referrer" />
      )}
    </div>
  );
}

function hostOf(url: string): string {
  try {
    return new URL(url).host;
  } catch {
    return url;
  }
}
