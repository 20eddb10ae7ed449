import {
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
  type CSSProperties,
  type ReactNode,
} from "react";
import { useStrings } from "../config.js";
import { duration } from "../formats.js";
import type { FileContent } from "../hooks/media/content.js";
import { IconButton } from "../icon.js";
import { hasLayout } from "../layout.js";
import { useMediaHost } from "../media/context.js";
import { useObjectUrl } from "../media/object-url.js";
import { pauseOthers, type Track } from "../media/playback.js";

/** Plays a video with the browser's controls. */
export function VideoPlayer({
  name,
  box,
  src,
  onError,
}: {
  name: string;
  box: CSSProperties;
  src?: string;
  onError: () => void;
}): ReactNode {
  // A renewed link would restart the playback, so the one that has begun to play stays until it fails.
  const [started, setStarted] = useState<string>();
  return (
    <video
      className="qr-image"
      style={box}
      aria-label={name}
      controls
      playsInline
      preload="metadata"
      src={started ?? src}
      onPlay={({ currentTarget }) => pauseOthers(currentTarget)}
      onPlaying={() => setStarted(started ?? src)}
      onError={() =>
        started && started !== src ? setStarted(undefined) : onError()
      }
    />
  );
}

/** The controls of a voice message, which plays on without them. The browser's own show no duration for a WebM recording. */
export function AudioPlayer({
  id,
  src,
  seconds = 0,
  renew,
  fallback,
}: {
  /** The same for every link to the recording. */
  id: string;
  src?: string;
  seconds?: number;
  renew?: Track["renew"];
  /** Shown instead if it cannot be played. */
  fallback?: ReactNode;
}): ReactNode {
  const strings = useStrings();
  const { playback } = useMediaHost();
  const progress = useSyncExternalStore(playback.subscribe, () =>
    playback.progress(id),
  );
  const { playing, position, failed } = progress;
  const [measured, setMeasured] = useState(0);
  const length = progress.seconds ?? (seconds || measured);
  const ref = useRef<HTMLDivElement>(null);
  const current = playback.isCurrent(id);
  useEffect(() => {
    if (!current || !ref.current || !hasLayout()) return;
    const observer = new IntersectionObserver((entries) =>
      playback.setOnScreen(id, entries.at(-1)!.isIntersecting),
    );
    observer.observe(ref.current);
    return () => {
      observer.disconnect();
      playback.setOnScreen(id, false);
    };
  }, [playback, id, current]);
  // A new link, as after a failover, is a new chance.
  if (fallback && failed && failed === src) return fallback;
  return (
    <div ref={ref} className="qr-audio" role="group" aria-label={strings.audio}>
      {!length && (
        <audio
          src={src}
          preload="metadata"
          onDurationChange={({ currentTarget: { duration } }) =>
            Number.isFinite(duration) && setMeasured(duration)
          }
        />
      )}
      <IconButton
        icon={playing ? "pause" : "play"}
        className="qr-primary"
        label={playing ? strings.pause : strings.play}
        disabled={!src && !current}
        onClick={() =>
          playback.toggle(src ? { key: id, src, renew } : undefined)
        }
      />
      <input
        type="range"
        aria-label={strings.position}
        aria-valuetext={duration(position)}
        max={length}
        step="any"
        value={position}
        onChange={({ target }) => playback.seek(id, target.valueAsNumber)}
      />
      <small>{duration(position || length)}</small>
    </div>
  );
}

/** Plays a recording that is not sent yet. It stops when it is sent or removed. */
export function LocalAudio({
  id,
  content,
  seconds,
}: {
  id: string;
  content?: FileContent;
  seconds?: number;
}): ReactNode {
  const { playback } = useMediaHost();
  useEffect(
    () => () => void (playback.isCurrent(id) && playback.stop()),
    [playback, id],
  );
  return <AudioPlayer id={id} src={useObjectUrl(content)} seconds={seconds} />;
}
