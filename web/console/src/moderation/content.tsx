import { useState } from "react";
import { bytes, count, time } from "../format.js";
import { UserLink } from "../support/links.js";
import { JsonDetails } from "../ui/card.js";
import { Badge } from "../ui/notice.js";

const mediaKinds = ["image", "audio", "video", "file"] as const;
type MediaKind = (typeof mediaKinds)[number];
const mediaLabels = {
  image: "Photo",
  audio: "Recording",
  video: "Video",
  file: "File",
};

interface Media {
  file_id?: string;
  url?: string;
  name?: string;
}

interface Element extends Partial<Record<MediaKind, Media>> {
  text?: string;
  location?: { latitude?: number; longitude?: number };
  merged?: { file_id: string; count?: number };
}

/** A message, as the server API returns it. */
export interface Message {
  id: string;
  from?: string;
  sender?: { name?: string; nickname?: string };
  reply?: { id: string; quote?: string };
  thread?: string;
  custom?: string;
  account?: string;
  text?: string;
  body?: string;
  timestamp_millis: string;
  edited_millis?: string;
  recalled?: boolean;
  elements?: Element[];
}

/** A page of messages. */
export interface Page {
  messages?: Message[];
  more?: boolean;
  next_seq?: string;
}

/** The response of `get_file_links`. */
export interface FileLinks {
  links?: {
    file_id: string;
    original: { url: string; size?: string };
    large?: { url: string };
  }[];
}

/** What messages refer to: their files, and the copies in their merged elements. */
export interface Attached {
  files?: FileLinks;
  merged?: Record<string, Page>;
}

/** How often links to files are renewed. Those of an operator key last five minutes. */
export const renewLinksMillis = 270_000;

/** Returns the ids of a message's uploaded files. */
export const fileIds = ({ elements = [] }: Message): string[] =>
  elements.flatMap((e) => mediaKinds.flatMap((kind) => e[kind]?.file_id ?? []));

const decode = (base64: string): string =>
  new TextDecoder().decode(
    Uint8Array.from(atob(base64), (byte) => byte.charCodeAt(0)),
  );

/** A message's text and attachments. */
export function Content({
  message,
  attached = {},
}: {
  message: Message;
  attached?: Attached;
}) {
  if (message.recalled) return <Badge>recalled</Badge>;
  const { text, body, reply, custom, elements: all = [] } = message;
  // Texts come first, or a caption would stand between an album's photos.
  const texts = all.filter((e) => "text" in e);
  if (text && texts.length === 0) texts.push({ text });
  const elements = [...texts, ...all.filter((e) => !("text" in e))];
  return (
    <div className="content">
      {reply?.quote && (
        <p className="message muted" dir="auto">
          <Badge>Quote</Badge> {reply.quote}
        </p>
      )}
      {elements.map((element, i) => (
        <Part key={i} element={element} attached={attached} />
      ))}
      {elements.length === 0 && (
        <JsonDetails summary="Data, in base64" value={body ?? ""} />
      )}
      {custom && <JsonDetails summary="Custom data" value={decode(custom)} />}
    </div>
  );
}

function Part({ element, attached }: { element: Element; attached: Attached }) {
  const { text, location, merged } = element;
  const kind = mediaKinds.find((k) => element[k]);
  if (kind)
    return (
      <Attachment kind={kind} media={element[kind]!} files={attached.files} />
    );
  if (text !== undefined)
    return (
      <p className="message" dir="auto">
        {text}
      </p>
    );
  if (location)
    return (
      <p>
        <Badge>Location</Badge> {location.latitude ?? 0},{" "}
        {location.longitude ?? 0}
      </p>
    );
  if (!merged) return <JsonDetails summary="Custom content" value={element} />;
  // Without this element's own copies, a message that names itself cannot nest forever.
  const { [merged.file_id]: page, ...others } = attached.merged ?? {};
  const copies = page?.messages ?? [];
  return (
    <details open={copies.length <= 5}>
      <summary>
        Forwarded messages: {count(merged.count)}
        {copies.length !== merged.count && ` (${copies.length} shown)`}
      </summary>
      <Transcript
        messages={copies}
        attached={{ files: attached.files, merged: others }}
      />
    </details>
  );
}

/** Shows a file of this cluster. One from another site is only linked, so that its owner cannot watch moderators. */
export function Attachment({
  kind,
  media: { file_id, url = "", name },
  files,
}: {
  kind: MediaKind;
  media: Media;
  files?: FileLinks;
}) {
  const [failed, setFailed] = useState("");
  const link = files?.links?.find((l) => l.file_id === file_id);
  const href = link ? `..${link.original.url}` : /^https?:/i.test(url) && url;
  const local =
    url.startsWith(`${location.origin}/`) ||
    (kind === "image" && url.startsWith("data:image/"));
  const src = link ? `..${(link.large ?? link.original).url}` : local && url;
  const label = [mediaLabels[kind], name].filter(Boolean).join(": ");
  const shown = src && src !== failed && { src, onError: () => setFailed(src) };
  const Player = kind === "audio" || kind === "video" ? kind : undefined;
  return (
    <figure>
      {shown && kind === "image" && <img alt="" loading="lazy" {...shown} />}
      {shown && Player && (
        <Player controls preload="metadata" aria-label={label} {...shown} />
      )}
      <figcaption>
        {href ? (
          <a href={href} target="_blank" rel="noreferrer">
            <bdi>{label}</bdi>
          </a>
        ) : (
          <bdi>{label}</bdi>
        )}{" "}
        <span className="muted">
          {link && bytes(Number(link.original.size ?? 0))}
          {!src && (url ? `stored elsewhere: ${url}` : "not available")}
        </span>
      </figcaption>
    </figure>
  );
}

/** Who has sent a message. */
export function Sender({
  id,
  name,
  nickname,
}: { id?: string } & Message["sender"]) {
  if (!id) return "The app";
  const names = [name, nickname].filter(Boolean).join(", ");
  return (
    <>
      <UserLink id={id} />
      {names && (
        <>
          {" "}
          (<bdi>{names}</bdi>)
        </>
      )}
    </>
  );
}

/** Messages in order, with their senders. `reported` is the id of the one to mark. */
export function Transcript({
  messages,
  attached,
  reported,
}: {
  messages: Message[];
  attached: Attached;
  reported?: string;
}) {
  return (
    <ol className="transcript">
      {messages.map((m, i) => {
        const marked = !!reported && m.id === reported;
        return (
          <li key={i} aria-current={marked || undefined}>
            <small>
              <Sender id={m.from} {...m.sender} /> · {time(m.timestamp_millis)}
              {m.reply && " · a reply"}
              {m.edited_millis && !m.recalled && " · edited"}
              {marked && " · the reported message, as it is now"}
            </small>
            <Content message={m} attached={attached} />
          </li>
        );
      })}
    </ol>
  );
}
