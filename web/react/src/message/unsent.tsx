import type { Unsent } from "@quorate/client";
import { useCallback, useEffect, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { errorText } from "../error-text.js";
import {
  sourceOf,
  useConnection,
  useOutbox,
  useUnsentActions,
  useUploadProgress,
} from "../hooks/index.js";
import { useRequest } from "../hooks/resource.js";
import { Icon } from "../icon.js";
import { FileCard, boxOf } from "./attachment.js";
import { PlainText } from "./text.js";

/** A message in the outbox: waiting, uploading or refused. */
export function UnsentView({
  unsent,
  continued,
}: {
  unsent: Unsent;
  continued: boolean;
}): ReactNode {
  const { strings, formats } = useConfig();
  const { clientId, draft, files = [], failure } = unsent;
  const { retry, discard } = useUnsentActions(unsent);
  const progress = useUploadProgress(clientId);
  const offline = useConnection().status !== "connected";
  const text = draft.poll?.question ?? sourceOf(draft);
  return (
    <div
      className="qr-message qr-own qr-unsent"
      data-continued={continued || undefined}
    >
      <div className="qr-message-body">
        <div className="qr-bubble">
          {files.map((file, index) => (
            <UnsentFile
              key={index}
              clientId={clientId}
              index={index}
              {...file}
            />
          ))}
          {text && <PlainText text={text} />}
          <small className="qr-meta">
            {formats.format("time", unsent.millis)}
            {!failure && <Icon name="clock" label={strings.sending} />}
          </small>
        </div>
        {failure && (
          <small className="qr-danger" role="alert">
            {strings.notSent(errorText(failure, strings))}
          </small>
        )}
        <div className="qr-chips">
          {!failure && !offline && progress !== undefined && (
            <progress aria-label={strings.sending} value={progress} />
          )}
          {failure && (
            <button type="button" className="qr-chip" onClick={retry}>
              {strings.retry}
            </button>
          )}
          {(failure || offline || files.length > 0) && (
            <button type="button" className="qr-chip" onClick={discard}>
              {strings.discard}
            </button>
          )}
        </div>
      </div>
    </div>
  );
}

function UnsentFile({
  clientId,
  index,
  name,
  type,
  size,
}: {
  clientId: string;
  index: number;
  name: string;
  type: string;
  size: number;
}): ReactNode {
  const outbox = useOutbox();
  // Not SVG: opened in a tab, its object URL would run scripts as the app.
  const isPicture = /^image\/(png|jpeg|gif|webp|avif)$/.test(type);
  const { value: blob } = useRequest(
    useCallback(
      () => (isPicture ? outbox.file(clientId, index) : undefined),
      [outbox, clientId, index, isPicture],
    ),
  );
  const [picture, setPicture] = useState<HTMLImageElement>();
  useEffect(() => {
    if (!blob) return;
    const image = new Image();
    image.onload = () => setPicture(image);
    image.src = URL.createObjectURL(blob);
    return () => {
      image.onload = null;
      URL.revokeObjectURL(image.src);
    };
  }, [blob]);
  if (!picture) return <FileCard name={name} size={size} />;
  return (
    <div className="qr-image" style={boxOf(picture)}>
      <img src={picture.src} alt={name} />
    </div>
  );
}
