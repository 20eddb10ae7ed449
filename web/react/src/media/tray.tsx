import { useRef, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { trayOf } from "../headless/composer.js";
import { useFeatures } from "../hooks/features.js";
import { useAttachments } from "../hooks/media/attachments.js";
import type { PendingFile } from "../hooks/media/pending-files.js";
import { maxPendingFiles } from "../hooks/media/pending-files.js";
import { Icon, IconButton } from "../icon.js";
import { LocalAudio } from "../message/player.js";
import { useDrop } from "./drop.js";
import { useObjectUrl } from "./object-url.js";
import type { AttachmentTrayProps } from "./props.js";

/** The files of a draft, above the composer's input. It also takes files that are dropped on the conversation. */
export function AttachmentTray({
  conversation,
  thread,
}: AttachmentTrayProps): ReactNode {
  const strings = useStrings();
  const attachments = useAttachments(conversation, thread);
  const { add, remove, tooMany, original, setOriginal } = attachments;
  const ref = useRef<HTMLDivElement>(null);
  useDrop(ref, !!thread, useFeatures(conversation).files ? add : undefined);
  const { shown, preparing, problems, captions } = trayOf(attachments);
  const has = (kind: PendingFile["kind"]) =>
    shown.some((one) => one.kind === kind);
  const discard = (id: string) => {
    remove(id);
    ref.current?.parentElement?.querySelector("textarea")?.focus();
  };
  return (
    <div ref={ref} className="qr-tray">
      {captions.map((caption, i) => (
        <small key={`${i} ${caption}`} className="qr-tray-caption" dir="auto">
          {strings.notSentYet(caption)}
        </small>
      ))}
      {preparing.length > 0 && (
        <small role="status">{strings.preparingFiles(preparing.length)}</small>
      )}
      {problems.map(({ id, name, status, message }) => (
        <div key={id} className="qr-tray-problem" role="alert">
          <span className="qr-danger">
            {status === "lost"
              ? strings.fileLost(name)
              : strings.cannotStrip(name)}
          </span>
          {message && status === "unstripped" && (
            <button
              type="button"
              className="qr-chip"
              onClick={() => setOriginal(true, id)}
            >
              {strings.sendAnyway}
            </button>
          )}
          {message && (
            <button
              type="button"
              className="qr-chip"
              onClick={() => discard(id)}
            >
              {strings.remove}
            </button>
          )}
        </div>
      ))}
      {tooMany && (
        <small className="qr-danger" role="alert">
          {strings.tooManyFiles(maxPendingFiles)}
        </small>
      )}
      {shown.length > 0 && (
        <ul aria-label={strings.attachments}>
          {shown.map((file) => (
            <li key={file.id} aria-busy={file.status === "preparing"}>
              <Preview file={file} />
              <IconButton
                icon="close"
                label={`${strings.remove} ${file.kind === "voice" ? strings.audio : file.name}`}
                onClick={() => discard(file.id)}
              />
            </li>
          ))}
        </ul>
      )}
      {has("photo") && (
        <label>
          <input
            type="checkbox"
            checked={original}
            onChange={({ target }) => setOriginal(target.checked)}
          />
          <span>{strings.sendOriginals}</span>
        </label>
      )}
      {has("video") && <small>{strings.videoUnchanged}</small>}
    </div>
  );
}

function Preview({ file }: { file: PendingFile }): ReactNode {
  const { formats } = useConfig();
  const { id, kind, name, size, status, content, prepared, media } = file;
  // A video in the store would have to be read whole for one frame.
  const playable = kind === "video" && content instanceof Blob;
  const url = useObjectUrl(
    playable ? content : (prepared?.preview ?? prepared?.file),
  );
  if (kind === "voice" && status !== "lost")
    return <LocalAudio id={id} content={content} seconds={media?.seconds} />;
  if (url && !playable)
    return <img src={url} alt={name} title={name} draggable={false} />;
  if (kind === "photo" && status === "preparing")
    return <Icon name="photo" label={name} />;
  return (
    <div className="qr-card">
      {url ? (
        <video src={url} preload="metadata" muted aria-hidden />
      ) : (
        <Icon name={kind === "photo" ? "photo" : "file"} />
      )}
      <span className="qr-row-body">
        <b dir="auto">{name}</b>
        <small>{formats.size(size)}</small>
      </span>
    </div>
  );
}
