import type { Message, TimelineTarget } from "@quorate/client";
import {
  errorText,
  indexAt,
  isUnsent,
  keyOf,
  noticesBefore,
  previewOf,
  quotedBy,
  unreadIndexAt,
  useListStart,
  useMarkRead,
  useMessages,
  useNotices,
  useOnSend,
  useOwnDelivered,
  useStable,
  useUser,
  type ListStart,
  type Messages,
  type Row,
} from "@quorate/react/internal";
import { FlashList, type FlashListRef } from "@shopify/flash-list";
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import { AccessibilityInfo, StyleSheet, View } from "react-native";
import { useConfig } from "../config.js";
import { Banner } from "../ui/banners.js";
import { IconButton } from "../ui/buttons.js";
import { Hint } from "../ui/item.js";
import { layout } from "../ui/layout.js";
import { useIsReadable, useIsVisible } from "../ui/screen.js";
import { useOnScreen } from "./on-screen.js";
import { ListRow, Notices } from "./row.js";
import { useScrollEnd } from "./scroll-end.js";

interface ListProps {
  conversation: string;
  thread?: string;
  /** The id of a message to show. */
  message?: string;
}

const highlightMillis = 2500;

/** The messages of a conversation or thread. It opens at the first unread one, and marks as read what was on screen. */
export function MessageList(props: ListProps): ReactNode {
  const start = useListStart(props.conversation, props.thread);
  return (
    <OpenList
      key={`${start.firstUnread?.seq} ${props.message}`}
      {...props}
      {...start}
    />
  );
}

function OpenList({
  conversation,
  thread,
  message,
  firstUnread,
  marksRead,
  direct,
  room,
}: ListProps & ListStart): ReactNode {
  const { strings, theme } = useConfig();
  const visible = useIsVisible();
  const [at] = useState(message ? { id: message } : firstUnread);
  const timeline = useMessages(conversation, { thread, at });
  const { messages, unsent, more, moreNewer, loaded, error } = timeline;
  const rows = useMemo<readonly Row[]>(
    () => (moreNewer ? messages : [...messages, ...unsent]),
    [messages, unsent, moreNewer],
  );
  const { list, placement, highlighted, show, toEnd } = usePlacement(
    timeline,
    rows,
    at,
  );
  const { onScreen, look } = useOnScreen(list, rows, placement.key);
  const isOnScreen = (row?: Row) =>
    !!row && onScreen.some((one) => keyOf(one) === keyOf(row));
  // It must not scroll past a page that has just loaded, or past what the user misses while away.
  const follows = visible && !moreNewer;
  const { scrolledUp, stickToEnd, ...scrolling } = useScrollEnd(
    list,
    follows,
    placement,
  );
  const goToEnd = () => {
    stickToEnd();
    toEnd();
  };
  const isDelivered = useOwnDelivered(conversation, messages, room);
  const notices = useNotices(thread ? "" : conversation, timeline);
  const user = useUser();
  const markRead = useMarkRead(conversation, thread);
  const readable = useIsReadable();
  useEffect(() => {
    if (readable && marksRead)
      markRead(onScreen.filter((row): row is Message => !isUnsent(row)));
  }, [readable, marksRead, markRead, onScreen]);
  // The list reports an end only once, and that may have been before the cluster answered.
  const stuck = loaded && more && isOnScreen(rows[0]);
  const { loadOlder, loadNewer } = timeline;
  useEffect(() => void (stuck && loadOlder()), [stuck, loadOlder]);
  useOnSend(conversation, thread ?? "", goToEnd);
  useAnnouncement(loaded && visible && !moreNewer, messages.at(-1));

  const canvas = [layout.fill, { backgroundColor: theme.colors.canvas }];
  const failure = error && errorText(error, strings);
  if (rows.length === 0)
    return (
      <View style={[canvas, layout.center]}>
        <Hint>
          {failure ??
            (timeline.loading
              ? strings.loading
              : strings[thread ? "noReplies" : "noMessages"])}
        </Hint>
        {notices.length > 0 && <Notices notices={notices} />}
      </View>
    );
  const unreadIndex = firstUnread
    ? unreadIndexAt(rows, firstUnread.seq, user)
    : -1;
  return (
    <View style={canvas}>
      {failure && <Banner text={failure} />}
      <FlashList
        key={placement.key}
        ref={list}
        testID="messages"
        data={rows}
        keyExtractor={keyOf}
        initialScrollIndex={placement.index}
        maintainVisibleContentPosition={{
          startRenderingFromBottom: true,
        }}
        onStartReached={() => void loadOlder()}
        onEndReached={() => void loadNewer()}
        onStartReachedThreshold={0.5}
        onEndReachedThreshold={0.5}
        {...scrolling}
        onScroll={(event) => {
          scrolling.onScroll(event);
          look();
        }}
        onCommitLayoutEffect={look}
        keyboardDismissMode="on-drag"
        keyboardShouldPersistTaps="handled"
        ListFooterComponent={Footer}
        renderItem={({ item: row, index }) => {
          const sent = isUnsent(row) ? undefined : row;
          return (
            <ListRow
              {...{ conversation, row, direct }}
              previous={rows[index - 1]}
              before={noticesBefore(notices, rows, index)}
              after={noticesBefore(notices, rows, index + 1)}
              quoted={quotedBy(row, rows)}
              receipt={sent && timeline.receipt(sent.id)}
              delivered={sent && isDelivered(sent)}
              firstUnread={
                !!sent && index === unreadIndex && (index > 0 || !more)
              }
              highlighted={keyOf(row) === highlighted}
              onJump={show}
            />
          );
        }}
      />
      {(scrolledUp || moreNewer) && (
        <View style={styles.toEnd}>
          <IconButton
            primary
            icon="down"
            label={strings.jumpToLatest}
            onPress={goToEnd}
          />
        </View>
      )}
    </View>
  );
}

const Footer = () => <View style={styles.footer} />;

/**
 * Keeps where the list starts. When a jump replaces all rows, the list is mounted again at the target: it has
 * measured none of them, and would load pages at the ends that it passes on its way there.
 */
function usePlacement(
  timeline: Messages,
  rows: readonly Row[],
  first?: TimelineTarget,
) {
  const list = useRef<FlashListRef<Row>>(null);
  const [{ turn, target }, place] = useState({ turn: 0, target: first });
  const [highlighted, highlight] = useState(
    first && "id" in first ? first.id : undefined,
  );
  const indexOf = (wanted: TimelineTarget) =>
    "seq" in wanted
      ? Math.min(indexAt(rows, wanted.seq), rows.length - 1)
      : rows.findIndex((row) => "id" in wanted && keyOf(row) === wanted.id);
  const restart = (next?: TimelineTarget) =>
    place((last) => ({ turn: last.turn + 1, target: next }));
  const show = useStable((wanted: TimelineTarget) => {
    const index = indexOf(wanted);
    if (index >= 0) {
      highlight(keyOf(rows[index]!));
      return void list.current?.scrollToIndex({ index, viewPosition: 0.3 });
    }
    void timeline.jumpTo(wanted).then((found) => {
      if (!found) return;
      highlight(found.id);
      restart(wanted);
    });
  });
  const toEnd = useStable(() => {
    if (timeline.moreNewer)
      return void timeline.jumpToLatest().then(() => restart());
    // The row of a message that was just sent is rendered first.
    requestAnimationFrame(() => list.current?.scrollToEnd({ animated: false }));
  });
  useEffect(() => {
    if (!timeline.loaded) return;
    const timer = setTimeout(() => highlight(undefined), highlightMillis);
    return () => clearTimeout(timer);
  }, [highlighted, timeline.loaded]);
  // Stored messages show first, and need not have the target.
  const key = `${turn} ${!!first && timeline.loaded}`;
  const index = target ? indexOf(target) : -1;
  const placement = { key, index: index < 0 ? undefined : index };
  return { list, placement, highlighted, show, toEnd };
}

/** Has screen readers read out a message that arrives while the user is in the chat. */
function useAnnouncement(live: boolean, newest?: Message): void {
  const config = useConfig();
  const user = useUser();
  const known = useRef<bigint>(undefined);
  useEffect(() => {
    const before = known.current;
    if (live && newest?.streaming) return;
    known.current = live ? (newest?.seq ?? 0n) : undefined;
    if (!live || !newest || before === undefined) return;
    if (newest.seq > before && newest.from !== user)
      AccessibilityInfo.announceForAccessibility(
        `${newest.sender?.name || newest.from}: ${previewOf(newest, { ...config, user })}`,
      );
  }, [live, newest, config, user]);
}

const styles = StyleSheet.create({
  toEnd: { position: "absolute", end: 12, bottom: 12 },
  footer: { height: 6 },
});
