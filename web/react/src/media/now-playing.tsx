import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { duration } from "../formats.js";
import { IconButton } from "../icon.js";
import type { NowPlayingProps } from "./props.js";

/** The controls of a voice message whose row is not on screen. */
export function NowPlaying({
  playing,
  position,
  onToggle,
  onClose,
}: NowPlayingProps): ReactNode {
  const strings = useStrings();
  return (
    <div
      className="qr-now-playing"
      role="group"
      aria-label={strings.nowPlaying}
    >
      <IconButton
        icon={playing ? "pause" : "play"}
        className="qr-primary"
        label={playing ? strings.pause : strings.play}
        onClick={onToggle}
      />
      <span>{strings.audio}</span>
      <small>{duration(position)}</small>
      <IconButton icon="close" label={strings.close} onClick={onClose} />
    </div>
  );
}
