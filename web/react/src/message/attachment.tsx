import type { Media } from "@quorate/client";
import { useState, type CSSProperties, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { useFileLink } from "../hooks/index.js";
import { Icon } from "../icon.js";
import { MergedView } from "./merged.js";
import { AudioPlayer, VideoPlayer } from "./player.js";
import { Link } from "./text.js";
import type { AttachmentProps } from "../props.js";

/** An element of a message other than its text. Wrap it to render the app's custom elements. */
export function Attachment({
  conversation,
  element: { what },
}: AttachmentProps): ReactNode {
  const { strings } = useConfig();
  switch (what.case) {
    case "image":
    case "audio":
    case "video":
    case "file":
      return (
        <MediaView
          key={what.value.fileId || what.value.url}
          conversation={conversation}
          kind={what.case}
          media={what.value}
        />
      );
    case "merged":
      return <MergedView conversation={conversation} merged={what.value} />;
    case "location": {
      const { latitude, longitude } = what.value;
      return (
        <div className="qr-card">
          <Icon name="location" />
          <span className="qr-row-body">
            <Link
              href={`https://www.openstreetmap.org/?mlat=${latitude}&mlon=${longitude}`}
            >
              {strings.location}
            </Link>
            <small dir="ltr">
              {latitude.toFixed(4)}, {longitude.toFixed(4)}
            </small>
          </span>
        </div>
      );
    }
    default:
      return <p className="qr-note">{strings.unsupported}</p>;
  }
}

/** Returns a picture's box. It is known before the picture has loaded, so the list does not move then. */
export function boxOf({
  width,
  height,
}: {
  width?: number;
  height?: number;
}): CSSProperties {
  const ratio =
    width && height ? Math.min(Math.max(width / height, 0.5), 6) : 4 / 3;
  return {
    width: Math.round(Math.max(Math.min(width || 320, 420, 320 * ratio), 140)),
    aspectRatio: ratio,
  };
}

function MediaView({
  conversation,
  kind,
  media,
}: {
  conversation: string;
  kind: "image" | "audio" | "video" | "file";
  media: Media;
}): ReactNode {
  const { strings, mediaUrl } = useConfig();
  const { link, error } = useFileLink(conversation, media.fileId);
  // A new link, as after a failover, is a new chance.
  const [failedWith, setFailedWith] = useState<unknown>();
  const source = link ?? media;
  const onError = () => setFailedWith(source);
  const failed = failedWith === source;
  const src = media.fileId ? link?.original?.url : mediaUrl?.(media.url);
  const name = media.name || strings[kind];
  const card = (
    <FileCard
      name={name}
      size={media.size}
      href={media.fileId ? src : media.url}
      note={error && strings.unavailable}
    />
  );
  if (kind === "file" || error || (!media.fileId && !src)) return card;
  if (kind === "image") {
    if (failed)
      return (
        <div className="qr-image qr-broken" style={boxOf(media)}>
          {card}
        </div>
      );
    // A scaled copy of an animation stands still.
    const mayMove = media.format === "gif" || media.format === "webp";
    const preview = mayMove ? src : (link?.large?.url ?? src);
    return (
      <Picture
        name={name}
        box={boxOf(media)}
        preview={preview}
        original={src}
        onError={onError}
      />
    );
  }
  if (failed) return card;
  return kind === "audio" ? (
    <AudioPlayer src={src} seconds={media.seconds} onError={onError} />
  ) : (
    <VideoPlayer src={src} name={name} box={boxOf(media)} onError={onError} />
  );
}

/** A file's name and size, and a link to it if there is one. */
export function FileCard({
  name,
  size,
  href,
  note,
}: {
  name: string;
  size: bigint | number;
  href?: string;
  note?: string;
}): ReactNode {
  const { formats } = useConfig();
  return (
    <div className="qr-card">
      <Icon name="file" />
      <span className="qr-row-body">
        <b dir="auto">
          <Link href={href}>{name}</Link>
        </b>
        <small dir="auto">{note ?? (size > 0 && formats.size(size))}</small>
      </span>
    </div>
  );
}

function Picture({
  name,
  box,
  preview,
  original,
  onError,
}: {
  name: string;
  box: CSSProperties;
  preview?: string;
  original?: string;
  onError: () => void;
}): ReactNode {
  const { strings } = useConfig();
  const [open, setOpen] = useState(false);
  const [loaded, setLoaded] = useState<string>();
  return (
    <>
      <button
        type="button"
        className="qr-image"
        style={box}
        aria-label={name}
        aria-haspopup="dialog"
        onClick={() => setOpen(true)}
      >
        {preview && (
          <img
            src={loaded ?? preview}
            alt={name}
            referrerPolicy="no-referrer"
            onLoad={() => setLoaded(loaded ?? preview)}
            onError={onError}
          />
        )}
      </button>
      {open && (
        <Dialog
          label={name}
          className="qr-lightbox"
          onClose={() => setOpen(false)}
        >
          <img src={original} alt={name} referrerPolicy="no-referrer" />
          <p>
            <Link href={original}>{strings.openOriginal}</Link>
          </p>
        </Dialog>
      )}
    </>
  );
}
