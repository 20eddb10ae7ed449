import type { FileLink } from "@quorate/client";
import { useEffect, useState } from "react";
import { useSession } from "./provider.js";

/** The URLs of an uploaded file, or why there are none. Both are undefined while loading. */
export interface FileLinkState {
  link?: FileLink;
  error?: Error;
}

const minRenewalMillis = 1000;
const maxRenewalMillis = 86_400_000;

/** Returns the URLs of a file and its thumbnails. They are renewed before they expire, and after a reconnect. */
export function useFileLink(
  conversation: string,
  fileId: string,
): FileLinkState {
  const { client, links } = useSession();
  const [state, setState] = useState<FileLinkState & { fileId: string }>();
  useEffect(() => {
    if (!fileId) return;
    let mounted = true;
    let timer: ReturnType<typeof setTimeout> | undefined;
    const show = (link: FileLink) => {
      if (!mounted) return;
      setState({ fileId, link });
      const left = Number(link.expiresMillis) - client.serverMillis;
      clearTimeout(timer);
      timer = setTimeout(
        renew,
        Math.min(Math.max(0.9 * left, minRenewalMillis), maxRenewalMillis),
      );
    };
    const renew = () =>
      void links
        .fetch(conversation, fileId)
        .then(show, (error: Error) => mounted && setState({ fileId, error }));
    const cached = links.get(conversation, fileId);
    if (cached) show(cached);
    else renew();
    const stop = client.on("connected", renew);
    return () => {
      mounted = false;
      clearTimeout(timer);
      stop();
    };
  }, [client, links, conversation, fileId]);
  return state?.fileId === fileId
    ? state
    : { link: links.get(conversation, fileId) };
}
