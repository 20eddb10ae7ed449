import { useRef, useState, type CSSProperties, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { duration } from "../formats.js";
import { IconButton } from "../icon.js";

interface Source {
  src?: string;
  onError: () => void;
}

/** A renewed link would restart the playback, so the one that has begun to play stays until it fails. */
function useSource({ src, onError }: Source) {
  const [started, setStarted] = useState<string>();
  return {
    src: started ?? src,
    onPlaying: () => setStarted(started ?? src),
    onError: () =>
      started && started !== src ? setStarted(undefined) : onError(),
  };
}

/** Plays a video with the browser's controls. */
export function VideoPlayer({
  name,
  box,
  ...source
}: Source & { name: string; box: CSSProperties }): ReactNode {
  return (
    <video
      className="qr-image"
      style={box}
      aria-label={name}
      controls
      playsInline
      preload="metadata"
      {...useSource(source)}
    />
  );
}

/** Plays a voice message. The browser's own controls show no duration for a WebM recording. */
export function AudioPlayer({
  seconds,
  ...source
}: Source & { seconds: number }): ReactNode {
  const strings = useStrings();
  const audio = useRef<HTMLAudioElement>(null);
  const [playing, setPlaying] = useState(false);
  const [position, setPosition] = useState(0);
  const [length, setLength] = useState(seconds);
  const toggle = () => {
    for (const other of document.querySelectorAll<HTMLAudioElement>(
      ".qr-audio audio",
    ))
      other.pause();
    if (!playing) audio.current?.play().catch(() => setPlaying(false)); // a failure is also an error event
  };
  return (
    <div className="qr-audio" role="group" aria-label={strings.audio}>
      <audio
        ref={audio}
        preload={seconds ? "none" : "metadata"}
        {...useSource(source)}
        onPlay={() => setPlaying(true)}
        onPause={() => setPlaying(false)}
        onEmptied={() => setPlaying(false)}
        onTimeUpdate={({ currentTarget }) =>
          setPosition(currentTarget.ended ? 0 : currentTarget.currentTime)
        }
        onDurationChange={({ currentTarget }) =>
          Number.isFinite(currentTarget.duration) &&
          setLength(currentTarget.duration)
        }
      />
      <IconButton
        icon={playing ? "pause" : "play"}
        className="qr-primary"
        label={playing ? strings.pause : strings.play}
        disabled={!source.src}
        onClick={toggle}
      />
      <input
        type="range"
        aria-label={strings.position}
        aria-valuetext={duration(position)}
        max={length}
        step="any"
        value={position}
        onChange={({ target }) =>
          setPosition((audio.current!.currentTime = target.valueAsNumber))
        }
      />
      <small>{duration(position || length)}</small>
    </div>
  );
}
