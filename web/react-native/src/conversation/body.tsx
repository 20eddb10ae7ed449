import { useSession } from "@quorate/react/internal";
import { useEffect, useMemo, type ReactNode } from "react";
import { Composer } from "../composer/composer.js";
import { useAdapters } from "../config.js";
import { useDismissNotifications } from "../device/push.js";
import { Playback, PlaybackContext } from "../message/playback.js";
import { useIsVisible } from "../ui/screen.js";
import { MessageList } from "./list.js";

/** The messages and the composer of a conversation or thread. */
export function Body({
  conversation,
  thread,
  message,
  children,
}: {
  conversation: string;
  thread?: string;
  message?: string;
  /** Shown above the messages. */
  children?: ReactNode;
}): ReactNode {
  const { audio } = useAdapters();
  const { report } = useSession();
  const visible = useIsVisible();
  const playback = useMemo(
    () => audio && new Playback(audio, report),
    [audio, report],
  );
  useEffect(() => () => playback?.stop(), [playback, visible]);
  useDismissNotifications(conversation, visible);
  return (
    <PlaybackContext value={playback}>
      {children}
      <MessageList {...{ conversation, thread, message }} />
      <Composer conversation={conversation} thread={thread ?? ""} />
    </PlaybackContext>
  );
}
