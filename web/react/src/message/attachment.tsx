import type { Media, Message } from "@quorate/client";
import { useState, type CSSProperties, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { mapUrlOf } from "../headless/text.js";
import { useFileLink } from "../hooks/index.js";
import { useSession } from "../hooks/provider.js";
import { Icon } from "../icon.js";
import { useMediaHost } from "../media/context.js";
import { useThumbnailUrl } from "../media/object-url.js";
import { boxOf } from "../media/shape.js";
import { MergedView } from "./merged.js";
import { AudioPlayer, VideoPlayer } from "./player.js";
import { Link } from "./text.js";
import type { AttachmentProps } from "../props.js";

/** An element of a message other than its text. */
export function Attachment({
  conversation,
  element: { what },
  message,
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
          message={message}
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
            <Link href={mapUrlOf(what.value)}>{strings.location}</Link>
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

function MediaView({
  conversation,
  kind,
  media,
  message,
}: {
  conversation: string;
  kind: "image" | "audio" | "video" | "file";
  media: Media;
  message?: Message;
}): ReactNode {
  const { strings, mediaUrl } = useConfig();
  const { links } = useSession();
  const { openGallery } = useMediaHost();
  const stored = useThumbnailUrl(
    conversation,
    kind === "image" ? media.fileId : "",
  );
  // A scaled copy of an animation stands still.
  const mayMove = media.format === "gif" || media.format === "webp";
  const [undecodable, setUndecodable] = useState(false);
  const needsLink = kind !== "image" || mayMove || stored.error || undecodable;
  const { link, error } = useFileLink(
    conversation,
    needsLink ? media.fileId : "",
  );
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
  // The stored copy stands in for an animation that cannot be loaded.
  const moving = mayMove && link?.large && !failed;
  const copy = undecodable || moving ? undefined : stored.url;
  if (!copy && (kind === "file" || error || (!media.fileId && !src)))
    return card;
  if (kind === "image") {
    if (!copy && (failed || undecodable))
      return (
        <div className="qr-image qr-broken" style={boxOf(media)}>
          {card}
        </div>
      );
    const linked = moving || stored.error || !media.fileId;
    return (
      <Picture
        name={name}
        box={boxOf(media)}
        preview={
          copy ?? (linked ? (!moving && link?.large?.url) || src : undefined)
        }
        onOpen={() => openGallery({ conversation, media, message })}
        onError={copy ? () => setUndecodable(true) : onError}
      />
    );
  }
  if (failed) return card;
  const renew = async () =>
    (await links.fetch(conversation, media.fileId)).original?.url;
  return kind === "audio" ? (
    <AudioPlayer
      id={`${message?.id} ${media.fileId || media.url}`}
      src={src}
      seconds={media.seconds}
      renew={media.fileId ? renew : undefined}
      fallback={card}
    />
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
  onOpen,
  onError,
}: {
  name: string;
  box: CSSProperties;
  preview?: string;
  onOpen: () => void;
  onError: () => void;
}): ReactNode {
  // A renewed link would load the picture again. A stored copy gives way to its animation.
  const [loaded, setLoaded] = useState<string>();
  return (
    <button
      type="button"
      className="qr-image"
      style={box}
      aria-label={name}
      aria-haspopup="dialog"
      onClick={onOpen}
    >
      {preview && (
        <img
          src={loaded ?? preview}
          alt={name}
          draggable={false}
          referrerPolicy="no-referrer"
          onLoad={() =>
            preview.startsWith("blob:") || setLoaded(loaded ?? preview)
          }
          onError={onError}
        />
      )}
    </button>
  );
}
