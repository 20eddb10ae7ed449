import type { Unsent, UnsentFile } from "@quorate/client";
import {
  useCallback,
  useContext,
  useLayoutEffect,
  useState,
  type ReactNode,
} from "react";
import { useStrings } from "../config.js";
import { errorText } from "../error-text.js";
import { useEditUnsent } from "../headless/unsent.js";
import {
  useConnection,
  useOutbox,
  useUnsentActions,
  useUploadProgress,
} from "../hooks/index.js";
import { useRequest } from "../hooks/resource.js";
import { useObjectUrl } from "../media/object-url.js";
import { isPicture, boxOf } from "../media/shape.js";
import { FileCard } from "./attachment.js";
import { UnsentContext, useMessageFrame } from "./frame.js";
import { LocalAudio } from "./player.js";

/** For an unsent message: why it was refused, its upload's progress, and the buttons to retry, edit and discard it. */
export function MessageUnsentActions(): ReactNode {
  const { unsent } = useMessageFrame();
  const setShown = useContext(UnsentContext)?.setHasActions;
  useLayoutEffect(() => {
    setShown?.(true);
    return () => setShown?.(false);
  }, [setShown]);
  return unsent && <UnsentActions unsent={unsent} />;
}

/** `MessageUnsentActions` outside of a frame. */
export function UnsentActions({ unsent }: { unsent: Unsent }): ReactNode {
  const strings = useStrings();
  const { clientId, files = [], failure } = unsent;
  const { retry, discard } = useUnsentActions(unsent);
  const edit = useEditUnsent(unsent);
  const progress = useUploadProgress(clientId);
  const offline = useConnection().status !== "connected";
  const waits = failure || offline || files.length > 0;
  return (
    <>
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
        {waits && edit && (
          <button type="button" className="qr-chip" onClick={edit}>
            {strings.edit}
          </button>
        )}
        {waits && (
          <button type="button" className="qr-chip" onClick={discard}>
            {strings.discard}
          </button>
        )}
      </div>
    </>
  );
}

/** The files of an unsent message, from this device's copies. */
export function UnsentFiles({
  unsent: { clientId, files = [] },
}: {
  unsent: Unsent;
}): ReactNode {
  const views = files.map((file, index) => (
    <UnsentFileView key={index} clientId={clientId} index={index} {...file} />
  ));
  const album = views.filter((_, i) => isPicture(files[i]!.type));
  return (
    <>
      {album.length > 1 && <div className="qr-album">{album}</div>}
      {views.filter((view) => album.length < 2 || !album.includes(view))}
    </>
  );
}

function UnsentFileView({
  clientId,
  index,
  name,
  type,
  size,
  media,
}: UnsentFile & { clientId: string; index: number }): ReactNode {
  const outbox = useOutbox();
  const picture = isPicture(type);
  const voice = type.startsWith("audio/") && !!media?.seconds;
  const { value: blob } = useRequest(
    useCallback(
      () => (picture || voice ? outbox.file(clientId, index) : undefined),
      [outbox, clientId, index, picture, voice],
    ),
  );
  const src = useObjectUrl(picture ? blob : undefined);
  const [measured, setMeasured] = useState<UnsentFile["media"]>();
  const [broken, setBroken] = useState(false);
  if (voice)
    return (
      <LocalAudio
        id={`${clientId} ${index}`}
        content={blob}
        seconds={media.seconds}
      />
    );
  if (!picture || broken) return <FileCard name={name} size={size} />;
  return (
    <div className="qr-image" style={boxOf(measured ?? media ?? {})}>
      {src && (
        <img
          src={src}
          alt={name}
          draggable={false}
          onLoad={({ currentTarget: { naturalWidth, naturalHeight } }) =>
            setMeasured({ width: naturalWidth, height: naturalHeight })
          }
          onError={() => setBroken(true)}
        />
      )}
    </div>
  );
}
