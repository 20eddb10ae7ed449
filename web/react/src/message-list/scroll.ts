import type { TimelineTarget } from "@quorate/client";
import { useLayoutEffect, useMemo, useRef, useState } from "react";
import type { VirtualizerHandle } from "virtua";
import type { Messages } from "../hooks/index.js";
import { useStable } from "../hooks/resource.js";
import { indexAt, nextStage, type Row, type Stage } from "./rows.js";

/** Within this distance of the end, the list follows new messages. */
const endPixels = 8;
/** The next page is requested this far before the user reaches it. */
const preloadPixels = 1200;

/** A message to scroll to, once it is among the rows. */
interface Goal {
  seq: bigint;
  align: "start" | "center";
}

/** Keeps the message list's scroll position: it follows the end, holds still while rows change, loads pages, and jumps. */
export function useScroll(timeline: Messages, startsAtEnd: boolean) {
  const { messages, unsent, moreNewer } = timeline;
  const scroller = useRef<HTMLDivElement>(null);
  const list = useRef<VirtualizerHandle>(null);
  const wanted = useMemo<readonly Row[]>(
    () =>
      unsent.length === 0 || moreNewer ? messages : [...messages, ...unsent],
    [messages, unsent, moreNewer],
  );
  const [stage, setStage] = useState<Stage>({ rows: wanted, shift: false });
  const [goal, setGoal] = useState<Goal>();
  const [atEnd, setAtEnd] = useState(true);
  const state = useRef({
    following: startsAtEnd,
    jumping: !startsAtEnd,
    offset: 0,
    jumps: 0,
  }).current;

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
      goal ||
      stage.rows !== wanted
    )
      return;
    if (element.scrollTop < state.offset && !resized) state.following = false;
    if (state.following && resized && !moreNewer)
      element.scrollTop = element.scrollHeight;
    state.offset = element.scrollTop;
    const distance = distanceToEnd();
    state.following = !moreNewer && (state.following || distance <= endPixels);
    setAtEnd(state.following);
    if (timeline.more && state.offset < preloadPixels)
      void timeline.loadOlder();
    if (moreNewer && distance < preloadPixels) void timeline.loadNewer();
  });

  useLayoutEffect(() => {
    const handle = list.current;
    if (stage.rows !== wanted) {
      // A hidden page does not scroll past messages that the user has not seen.
      if (
        document.hidden &&
        stage.rows.length > 0 &&
        wanted.length > stage.rows.length
      )
        state.following = false;
      setStage(
        nextStage(
          stage.rows,
          wanted,
          handle?.findItemIndex(handle.scrollOffset) ?? 0,
        ),
      );
    } else if (goal) {
      handle?.scrollToIndex(indexAt(wanted, goal.seq), { align: goal.align });
      setGoal(undefined);
    } else settle(true);
  }, [stage, wanted, goal, moreNewer, timeline.loaded, settle, state]);

  /** Loads and shows a message, and returns it. */
  const jumpTo = useStable(
    async (target: TimelineTarget, align: Goal["align"] = "center") => {
      const jump = ++state.jumps;
      const wasPlaced = !state.jumping;
      state.jumping = true;
      const found = await timeline.jumpTo(target);
      if (jump !== state.jumps) return undefined;
      state.jumping = false;
      state.following = !found && (state.following || !wasPlaced);
      if (found) setGoal({ seq: found.seq, align });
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
    setStage((stage) => ({ ...stage })); // settles once the new rows are rendered
  });

  return {
    scroller,
    list,
    ...stage,
    atEnd,
    jumpTo,
    jumpToEnd,
    onScroll: () => settle(false),
    onResize: () => settle(true),
  };
}
