import type { TimelineTarget } from "@quorate/client";
import {
  useEffect,
  useLayoutEffect,
  useMemo,
  useReducer,
  useRef,
  useState,
} from "react";
import { flushSync } from "react-dom";
import type { VirtualizerHandle } from "virtua";
import type { Messages } from "../hooks/index.js";
import { useStable } from "../hooks/resource.js";
import { useAbsence } from "./absence.js";
import type { Position } from "./positions.js";
import { indexAt, isUnsent, nextStage, type Row } from "./rows.js";

/** Within this distance of the end, the list follows new messages. */
const endPixels = 8;
/** The next page is requested this far before the user reaches it. */
const preloadPixels = 1200;
/** The virtualiser holds a goal for 150 ms after each measurement. Its timer can be late. */
const heldMillis = 1000;
const pastTheEnd = 1e9;

/** A message to scroll to, once it is among the rows. */
interface Goal {
  seq: bigint;
  align: "start" | "center";
  offset: number;
}

function positionOf(
  list: VirtualizerHandle,
  rows: readonly Row[],
  scrollTop: number,
): Position | undefined {
  const index = list.findItemIndex(scrollTop);
  const row = rows[index];
  return row && !isUnsent(row)
    ? { seq: row.seq, offset: scrollTop - list.getItemOffset(index) }
    : undefined;
}

/** Keeps the message list's scroll position: it follows the end, holds still while rows change, loads pages, and jumps. */
export function useScroll(
  timeline: Messages,
  startsAtEnd: boolean,
  onMove: (position: Position | undefined) => void,
  room: boolean,
) {
  const { messages, unsent, moreNewer } = timeline;
  const scroller = useRef<HTMLDivElement>(null);
  const list = useRef<VirtualizerHandle>(null);
  const wanted = useMemo<readonly Row[]>(
    () =>
      unsent.length === 0 || moreNewer ? messages : [...messages, ...unsent],
    [messages, unsent, moreNewer],
  );
  const shown = useRef(wanted);
  const [renders, render] = useReducer((count: number) => count + 1, 0);
  const stage = nextStage(
    shown.current,
    wanted,
    list.current?.findItemIndex(list.current.scrollOffset) ?? 0,
  );
  const [goal, setGoal] = useState<Goal>();
  const [atEnd, setAtEnd] = useState(startsAtEnd);
  const state = useRef({
    following: startsAtEnd,
    jumping: !startsAtEnd,
    /** Whether the virtualiser has yet to scroll to a goal. A page that is loaded for the old offset would cancel that. */
    landing: false,
    /** Until when the virtualiser may scroll back to its last goal, as it does while rows are being measured. */
    heldUntil: 0,
    offset: 0,
    jumps: 0,
    /** Whether a row was appended since the last measurement. */
    unmeasured: false,
  }).current;

  const absence = useAbsence(messages, room);

  /** Scrolls to the end, but stops following where the first missed message would leave the screen. */
  const follow = (element: HTMLElement, handle: VirtualizerHandle) => {
    const missed = absence.current
      ? indexAt(messages, absence.current.seq)
      : Infinity;
    const limit =
      missed < messages.length ? handle.getItemOffset(missed) : Infinity;
    element.scrollTop = Math.min(limit, element.scrollHeight);
    state.following = distanceToEnd() <= endPixels;
  };
  const distanceToEnd = () => {
    const { scrollHeight, scrollTop, clientHeight } = scroller.current!;
    return scrollHeight - scrollTop - clientHeight;
  };
  const settle = useStable((resized: boolean) => {
    const element = scroller.current;
    if (
      !element?.clientHeight ||
      !list.current?.viewportSize ||
      state.jumping ||
      state.landing ||
      goal ||
      stage.rows !== wanted
    )
      return;
    if (element.scrollTop < state.offset && !resized) state.following = false;
    if (state.following && resized && !moreNewer) follow(element, list.current);
    state.offset = element.scrollTop;
    const distance = distanceToEnd();
    state.following = !moreNewer && (state.following || distance <= endPixels);
    if (!state.following) absence.current = undefined;
    setAtEnd(state.following);
    onMove(
      state.following
        ? undefined
        : positionOf(list.current, wanted, state.offset),
    );
    if (timeline.more && state.offset < preloadPixels)
      void timeline.loadOlder();
    if (moreNewer && distance < preloadPixels) void timeline.loadNewer();
  });

  /** Scrolls to a new last row before the frame starts. After its measurement, the scroll event would cost a second frame. */
  const followEarly = useStable(() => {
    if (
      state.unmeasured ||
      state.jumping ||
      !state.following ||
      absence.current
    )
      return;
    state.unmeasured = true; // a burst forces only one layout
    const element = scroller.current!;
    const row = element.lastElementChild?.lastElementChild;
    if (!row || element.scrollTop < state.offset) return;
    const below =
      row.getBoundingClientRect().bottom -
      element.getBoundingClientRect().bottom;
    if (below > 0) element.scrollTop += below;
  });

  useLayoutEffect(() => {
    const appended = !stage.shift && stage.rows.length > shown.current.length;
    shown.current = stage.rows;
    if (stage.rows !== wanted) render();
    else if (goal) {
      list.current?.scrollToIndex(indexAt(wanted, goal.seq), {
        align: goal.align,
        offset: goal.offset,
      });
      setGoal(undefined);
      state.landing = true;
      state.heldUntil = Infinity;
      requestAnimationFrame(() => {
        state.landing = false;
        state.heldUntil = performance.now() + heldMillis;
        settle(true);
      });
    }
    // New rows at the followed end settle when they are measured, before the next paint.
    else if (appended && atEnd) followEarly();
    else settle(true);
  }, [
    stage.rows,
    stage.shift,
    wanted,
    goal,
    renders,
    moreNewer,
    atEnd,
    timeline.loaded,
    state,
    settle,
    followEarly,
  ]);

  // The virtualiser renders a frame or more after a scroll. By then a row may have entered the viewport with an
  // estimated height, and measuring it would move the rows below. This listener runs after the virtualiser's.
  useEffect(() => {
    const element = scroller.current!;
    const renderNow = () => state.following || flushSync(render);
    element.addEventListener("scroll", renderNow);
    return () => element.removeEventListener("scroll", renderNow);
  }, [state]);

  /** Loads and shows a message, and returns it. */
  const jumpTo = useStable(
    async (
      target: TimelineTarget,
      align: Goal["align"] = "center",
      offset: number = 0,
    ) => {
      const jump = ++state.jumps;
      const wasPlaced = !state.jumping;
      state.jumping = true;
      const found = await timeline.jumpTo(target);
      if (jump !== state.jumps) return undefined;
      state.jumping = false;
      state.following = !found && (state.following || !wasPlaced);
      if (found) setGoal({ seq: found.seq, align, offset });
      else settle(true);
      return found;
    },
  );
  const jumpToEnd = useStable(async () => {
    const jump = ++state.jumps;
    state.jumping = true;
    await timeline.jumpToLatest();
    if (jump !== state.jumps) return;
    state.jumping = false;
    state.following = true;
    absence.current = undefined;
    // Only another target makes the virtualiser give its last one up.
    if (performance.now() < state.heldUntil) list.current?.scrollTo(pastTheEnd);
    render(); // settles once the new rows are rendered
  });

  return {
    scroller,
    list,
    ...stage,
    atEnd,
    jumpTo,
    jumpToEnd,
    onScroll: () => settle(false),
    onResize: () => {
      const now = performance.now();
      if (now < state.heldUntil) state.heldUntil = now + heldMillis;
      state.unmeasured = false;
      settle(true);
    },
  };
}
