import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { useUnreadThreads } from "../hooks/find/threads.js";
import { Icon } from "../icon.js";
import { useNavigation } from "../navigation.js";
import type { ThreadNoticeProps } from "./props.js";

/** Leads to the open chat's unread threads, whose roots may be far up. */
export function ThreadNotice({
  conversation,
  except,
}: ThreadNoticeProps): ReactNode {
  const { strings } = useConfig();
  const { showMessage, openPanel } = useNavigation();
  const threads = useUnreadThreads(conversation).filter(
    ({ root }) => root!.id !== except,
  );
  if (threads.length === 0) return null;
  const { id } = threads[0]!.root!;
  const open = () =>
    threads.length === 1
      ? showMessage?.({ id, thread: id })
      : openPanel?.({
          key: "threads",
          title: strings.threads,
          content: <UnreadThreads conversation={conversation} />,
        });
  return (
    <div className="qr-thread-notice">
      <button type="button" onClick={open}>
        <Icon name="threads" />
        <span>{strings.unreadThreads(threads.length)}</span>
        {threads.some(({ mentioned }) => mentioned) && (
          <b role="img" aria-label={strings.mentioned}>
            @
          </b>
        )}
      </button>
    </div>
  );
}

function UnreadThreads({ conversation }: { conversation: string }): ReactNode {
  const { ThreadList } = useConfig();
  const { showMessage } = useNavigation();
  return (
    <ThreadList
      conversation={conversation}
      onSelect={(_, at) => showMessage?.(at)}
    />
  );
}
