import { Preset, type TimelineSnapshot } from "@quorate/client";
import { useCallback, useEffect, useMemo, useSyncExternalStore } from "react";
import { useRights } from "../people/rights.js";
import { useSession } from "../provider.js";
import { subscribeToNothing, useResource } from "../resource.js";
import { NoticeReader, boundsOf } from "./notice-reader.js";
import type { Notice } from "./notice.js";

const none: readonly Notice[] = [];
const noReader = { close() {} };

/**
 * Follows the joins, departures, role changes, renames and timer changes among the messages that
 * `useMessages` has loaded, oldest first. A message comes before a notice if its `offset` is lower. For ""
 * there are none.
 *
 * Notices are read from the log and not stored, so a page that starts offline has none. Between two messages,
 * only the newest 5,000 log entries are examined.
 */
export function useNotices(
  conversation: string,
  { messages, more, moreNewer, loaded, error }: TimelineSnapshot,
): readonly Notice[] {
  const { client, report } = useSession();
  const { info } = useRights(conversation);
  // A user who is added again needs a new subscription.
  const readable = conversation !== "" && !error;
  const resource = useResource(
    useCallback(
      () =>
        readable ? new NoticeReader(client, conversation, report) : noReader,
      [client, conversation, report, readable],
    ),
  );
  const reader = resource instanceof NoticeReader ? resource : undefined;
  useEffect(() => {
    if (loaded) reader?.cover({ messages, more, moreNewer });
  }, [reader, loaded, messages, more, moreNewer]);
  const all = useSyncExternalStore(
    reader?.subscribe ?? subscribeToNothing,
    () => reader?.get() ?? none,
  );
  const { after, upto = Infinity } = boundsOf({ messages, more, moreNewer });
  const ready = loaded && !!info;
  const direct = info?.policy?.preset === Preset.PAIR;
  return useMemo(
    () =>
      ready
        ? all.filter(
            ({ offset, kind }) =>
              offset > after && offset <= upto && (!direct || kind === "timer"),
          )
        : none,
    [all, ready, direct, after, upto],
  );
}
