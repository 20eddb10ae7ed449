import { type TimelineTarget } from "@quorate/client";
import {
  forwardRef,
  memo,
  useCallback,
  useEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from "react";
import type { CustomContainerComponentProps } from "virtua";
import { useConfig } from "../config.js";
import { errorText } from "../error-text.js";
import {
  useListStart,
  useOnSend,
  useOwnDelivered,
  type ListStart,
} from "../headless/list.js";
import { useNotices } from "../hooks/actions/notices.js";
import { useSelection } from "../hooks/actions/selection.js";
import { useUser } from "../hooks/provider.js";
import { useMarkRead, useMessages } from "../hooks/index.js";
import { useResource, useStable } from "../hooks/resource.js";
import { IconButton } from "../icon.js";
import { moveFocus, onEscape } from "../keyboard.js";
import { VirtualList } from "../virtual-list.js";
import { Announcer } from "./announcer.js";
import { noticesBefore } from "./notice-runs.js";
import { usePosition } from "./positions.js";
import { RowElements } from "./row.js";
import {
  indexAt,
  isUnsent,
  messageAt,
  quotedBy,
  unreadIndexAt,
} from "./rows.js";
import { useScroll } from "./scroll.js";
import { UnreadBelow } from "./unread-below.js";
import { VisibilityTracker } from "./visibility.js";

/** The props of `MessageList`. */
export interface MessageListProps {
  conversation: string;
  /** Shows the replies to the message with this id. */
  thread?: string;
  /** A message to scroll to. Each new object scrolls there again. Default: where the user has left it, the first unread message, or the end. */
  at?: TimelineTarget;
  /** How many messages are loaded at a time, at most 999. Default: 50. */
  pageSize?: number;
  /** Without it, the list offers no threads. */
  onOpenThread?: (id: string) => void;
}

const highlightMillis = 2500;
const bufferPixels = 600;
const maxKeptRows = 60;

/** A virtualised list of messages. It loads pages as the user scrolls, and marks as read what was on screen. */
export function MessageList(props: MessageListProps): ReactNode {
  return (
    <FromFirstUnread key={`${props.thread} ${props.conversation}`} {...props} />
  );
}

/** Shows stored messages until the cluster says where the unread ones begin, and then opens the list there. */
function FromFirstUnread(props: MessageListProps): ReactNode {
  const start = useListStart(props.conversation, props.thread);
  return <OpenList key={start.firstUnread?.seq} {...props} {...start} />;
}

const OpenList = memo(function OpenList({
  conversation,
  thread,
  at,
  pageSize,
  onOpenThread,
  firstUnread,
  marksRead,
  room,
  direct,
  community,
}: MessageListProps & ListStart): ReactNode {
  const { strings, Notices, SelectionBar } = useConfig();
  const user = useUser();
  const position = usePosition(conversation, thread);
  const [left] = useState(() => (at ? undefined : position.get()));
  const timeline = useMessages(conversation, {
    thread,
    pageSize,
    at: at ?? (left && { seq: left.seq }) ?? firstUnread,
  });
  const { rows, jumpTo, jumpToEnd, ...scroll } = useScroll(
    timeline,
    !at && !left && !firstUnread,
    position.set,
    room,
  );
  const isDelivered = useOwnDelivered(conversation, timeline.messages, room);
  const notices = useNotices(thread ? "" : conversation, timeline);
  const { selected, toggle, clear } = useSelection(timeline.messages);
  const endSelection = () => {
    clear();
    scroll.scroller.current?.focus();
  };
  const markRead = useMarkRead(conversation, thread);
  const tracker = useResource(
    useCallback(() => new VisibilityTracker(markRead), [markRead]),
  );
  const [elements] = useState(() => new RowElements());
  const [focused, setFocused] = useState<bigint>();
  const [highlighted, setHighlighted] = useState<bigint>();
  const openThread = useStable((id: string) => onOpenThread?.(id));
  const show = useStable(
    (target: TimelineTarget) =>
      void jumpTo(target).then((found) => setHighlighted(found?.seq)),
  );
  // Stored messages are enough to go back to, also offline.
  const ready = timeline.loaded || !!messageAt(rows, left?.seq);
  const placed = useRef(false);
  useEffect(() => {
    if (!ready) return;
    if (at) show(at);
    else if (placed.current) return;
    else if (left) void jumpTo({ seq: left.seq }, "start", left.offset);
    else if (firstUnread) void jumpTo(firstUnread, "start");
    placed.current = true;
  }, [ready, at, left, firstUnread, show, jumpTo]);
  useEffect(() => {
    const timer = setTimeout(() => setHighlighted(undefined), highlightMillis);
    return () => clearTimeout(timer);
  }, [highlighted]);
  useOnSend(conversation, thread ?? "", () => void jumpToEnd());

  // The virtualiser drops its upper buffer while it scrolls down, and would rebuild it after each new message.
  const list = scroll.list.current;
  const firstKept =
    list?.findItemIndex(
      Math.max(list.scrollSize - list.viewportSize - bufferPixels, 0),
    ) ?? 0;
  const kept = Array.from(
    {
      length: scroll.atEnd ? Math.min(rows.length - firstKept, maxKeptRows) : 0,
    },
    (_, i) => rows.length - 1 - i,
  );
  if (focused) kept.push(indexAt(rows, focused));
  const unreadIndex = firstUnread
    ? unreadIndexAt(rows, firstUnread.seq, user)
    : -1;
  const hint =
    (timeline.error && errorText(timeline.error, strings)) ??
    (rows.length === 0 &&
      (timeline.loading
        ? strings.loading
        : thread
          ? strings.noReplies
          : community
            ? strings.emptyCommunity
            : strings.noMessages));
  return (
    <div className="qr-messages" onKeyDown={onEscape(selected && endSelection)}>
      <div
        ref={scroll.scroller}
        className="qr-scroller"
        role="region"
        aria-label={thread ? strings.threadReplies : strings.messages}
        tabIndex={0}
        onKeyDown={(event) => navigate(event, jumpToEnd)}
      >
        {rows.length === 0 ? (
          <div className="qr-spacer">
            <p className="qr-hint">{hint}</p>
          </div>
        ) : (
          !thread && <div className="qr-spacer" />
        )}
        {rows.length === 0 && notices.length > 0 && (
          <Notices notices={notices} />
        )}
        <VirtualList
          handle={scroll.list}
          as={Rows}
          data={rows}
          shift={scroll.shift}
          bufferSize={bufferPixels}
          keepMounted={kept}
          onScroll={scroll.onScroll}
          onResize={scroll.onResize}
        >
          {(row, index) => {
            const message = isUnsent(row) ? undefined : row;
            return elements.get({
              conversation,
              row,
              previous: rows[index - 1],
              before: noticesBefore(notices, rows, index),
              after: noticesBefore(notices, rows, index + 1),
              selected: selected?.some(({ id }) => id === message?.id),
              quoted: quotedBy(row, rows),
              receipt: message && timeline.receipt(message.id),
              delivered: message && isDelivered(message),
              direct,
              firstUnread:
                !!message &&
                index === unreadIndex &&
                (index > 0 || !timeline.more),
              focused: !!message && message.seq === focused,
              highlighted: !!message && message.seq === highlighted,
              tracker: marksRead ? tracker : undefined,
              onFocus: setFocused,
              onJump: show,
              onSelect: toggle,
              onOpenThread: onOpenThread && openThread,
            });
          }}
        </VirtualList>
      </div>
      {rows.length > 0 && hint && <p className="qr-banner">{hint}</p>}
      {selected && (
        <SelectionBar
          conversation={conversation}
          messages={selected}
          onDone={endSelection}
        />
      )}
      {!scroll.atEnd && rows.length > 0 && (
        <div className="qr-to-end">
          <UnreadBelow
            conversation={conversation}
            thread={thread}
            messages={timeline.messages}
            onJump={show}
          />
          <IconButton
            icon="down"
            label={strings.jumpToLatest}
            onClick={() => {
              scroll.scroller.current?.focus();
              void jumpToEnd();
            }}
          />
        </div>
      )}
      <Announcer timeline={timeline} />
    </div>
  );
});

/** The virtualiser turns clicks off while it scrolls, which is all the time during a stream. This leaves them on. */
const Rows = forwardRef<HTMLDivElement, CustomContainerComponentProps>(
  function Rows({ style, children }, ref) {
    return (
      <div ref={ref} style={{ ...style, pointerEvents: undefined }}>
        {children}
      </div>
    );
  },
);

/** The arrows move from message to message, starting at the last one on screen. End goes to the newest. */
function navigate(
  event: KeyboardEvent<HTMLElement>,
  jumpToEnd: () => Promise<void>,
): void {
  const { key, currentTarget: scroller } = event;
  const target = event.target as HTMLElement;
  if (target.matches("input, textarea, video, pre, table")) return;
  if (key === "End") {
    event.preventDefault();
    scroller.focus();
    void jumpToEnd();
  } else if (target !== scroller) moveFocus(event, ".qr-item");
  else if (key === "ArrowUp" || key === "ArrowDown") {
    event.preventDefault();
    const { bottom } = scroller.getBoundingClientRect();
    [...scroller.querySelectorAll<HTMLElement>(".qr-item")]
      .findLast((row) => row.getBoundingClientRect().top < bottom)
      ?.focus({ preventScroll: true });
  }
}
