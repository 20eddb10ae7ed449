import {
  useEffect,
  useState,
  useSyncExternalStore,
  type ReactNode,
} from "react";
import { useConfig } from "../config.js";
import { Guard } from "../guard.js";
import { useCloseOnBack } from "../history.js";
import type { ScalePhoto } from "../hooks/media/photo.js";
import { useSession } from "../hooks/provider.js";
import { loadScreens } from "../on-demand.js";
import { MediaContext, type MediaHost } from "./context.js";
import { Playback } from "./playback.js";
import type { GalleryProps } from "./props.js";

/** If this code cannot be loaded, photos are still stripped. */
const scale: ScalePhoto = async (...photo) =>
  (await loadScreens()).scalePhoto(...photo);

/** Holds the gallery and the playing voice message above the list, which unmounts rows as it scrolls. */
export function MediaProvider({
  children,
}: {
  children: ReactNode;
}): ReactNode {
  const { Gallery } = useConfig();
  const { pendingFiles } = useSession();
  const [start, setStart] = useState<Omit<GalleryProps, "onClose">>();
  const [host] = useState<MediaHost>(() => ({
    playback: new Playback(),
    openGallery: setStart,
  }));
  const close = () => setStart(undefined);
  useCloseOnBack(start && close);
  useEffect(() => {
    pendingFiles.scale = scale;
    const refresh = () => void pendingFiles.refresh();
    refresh();
    addEventListener("focus", refresh);
    return () => {
      removeEventListener("focus", refresh);
      host.playback.stop();
      setStart(undefined);
    };
  }, [pendingFiles, host]);
  return (
    <MediaContext.Provider value={host}>
      {children}
      <Guard>
        <OffScreenPlayer playback={host.playback} />
        {start && <Gallery {...start} onClose={close} />}
      </Guard>
    </MediaContext.Provider>
  );
}

function OffScreenPlayer({ playback }: { playback: Playback }): ReactNode {
  const { NowPlaying } = useConfig();
  const progress = useSyncExternalStore(playback.subscribe, playback.offScreen);
  return (
    progress && (
      <NowPlaying
        playing={progress.playing}
        position={progress.position}
        onToggle={() => playback.toggle()}
        onClose={() => playback.stop()}
      />
    )
  );
}
