import { useEffect, useMemo, useState, type ReactNode } from "react";
import { Pressable, StyleSheet, View } from "react-native";
import { Gesture, GestureDetector } from "react-native-gesture-handler";
import Animated, {
  clamp,
  useAnimatedStyle,
  useSharedValue,
  withTiming,
  type SharedValue,
} from "react-native-reanimated";
import { scheduleOnRN } from "react-native-worklets";
import { useColors, useConfig } from "../config.js";
import { Icon } from "../ui/icon.js";
import { layout } from "../ui/layout.js";
import { Text } from "../ui/text.js";
import type { ChatCommand } from "./menu.js";

const actionWidth = 80;

/**
 * Shows commands behind a row that is pulled aside. Gesture Handler's own Swipeable lays its hidden side
 * over the buttons of the other, and mounts both sides of each row.
 */
export function SwipeActions({
  id,
  commands,
  children,
}: {
  /** The row closes when the list reuses it for another id. */
  id: string;
  commands: ChatCommand[];
  /** A browser clicks the row at the end of a drag, so the row must know when it is open. */
  children: (open: boolean) => ReactNode;
}): ReactNode {
  const sign = useConfig().rtl ? -1 : 1;
  const start = commands.filter(({ side }) => side === "start");
  const end = commands.filter(({ side }) => side === "end");
  const most = start.length * actionWidth;
  const least = -end.length * actionWidth;
  const [open, setOpen] = useState(false);
  /** Positive while the commands at the start show. */
  const offset = useSharedValue(0);
  useEffect(() => {
    offset.set(0);
    setOpen(false);
  }, [id, offset]);
  const { pan, settle } = useMemo(() => {
    const settle = (to: number) => {
      "worklet";
      offset.set(
        withTiming(to, { duration: 180 }, (finished) => {
          if (finished && to === 0) scheduleOnRN(setOpen, false);
        }),
      );
    };
    const pan = Gesture.Pan()
      .activeOffsetX([-16, 16])
      .failOffsetY([-12, 12])
      .onStart(() => {
        "worklet";
        scheduleOnRN(setOpen, true);
      })
      .onChange(({ changeX }) => {
        "worklet";
        offset.set(clamp(offset.get() + sign * changeX, least, most));
      })
      .onEnd(({ velocityX }) => {
        "worklet";
        const limit = offset.get() > 0 ? most : least;
        const aim = offset.get() + (sign * velocityX) / 10;
        settle(aim / limit > 0.4 ? limit : 0);
      });
    return { pan, settle };
  }, [offset, sign, least, most]);
  const moved = useAnimatedStyle(() => ({
    transform: [{ translateX: sign * offset.get() }],
  }));
  const close = () => settle(0);
  return (
    <GestureDetector gesture={pan} touchAction="pan-y">
      <View collapsable={false} style={styles.row}>
        <Animated.View style={moved}>
          {children(open)}
          {open && (
            <Pressable
              aria-hidden
              style={StyleSheet.absoluteFill}
              onPress={close}
            />
          )}
        </Animated.View>
        {open && <Side side="start" commands={start} {...{ offset, close }} />}
        {open && <Side side="end" commands={end} {...{ offset, close }} />}
      </View>
    </GestureDetector>
  );
}

function Side({
  side,
  commands,
  offset,
  close,
}: {
  side: "start" | "end";
  commands: ChatCommand[];
  offset: SharedValue<number>;
  close: () => void;
}): ReactNode {
  const colors = useColors();
  const fills = [colors.accentText, colors.muted];
  const uncovered = useAnimatedStyle(() => ({
    width: Math.max(side === "start" ? offset.get() : -offset.get(), 0),
  }));
  return (
    <Animated.View style={[styles.side, styles[side], uncovered]}>
      {commands.map(({ icon, label, danger, run }, i) => (
        <Pressable
          key={i}
          role="button"
          aria-label={label}
          style={[
            styles.action,
            { backgroundColor: danger ? colors.danger : fills[i] },
          ]}
          onPress={() => {
            close();
            run();
          }}
        >
          <Icon name={icon} color={colors.surface} />
          <Text
            size="small"
            numberOfLines={2}
            maxFontSizeMultiplier={1.2}
            style={[layout.centerText, { color: colors.surface }]}
          >
            {label}
          </Text>
        </Pressable>
      ))}
    </Animated.View>
  );
}

const styles = StyleSheet.create({
  row: { overflow: "hidden" },
  side: {
    position: "absolute",
    top: 0,
    bottom: 0,
    flexDirection: "row",
    overflow: "hidden",
  },
  start: { start: 0 },
  end: { end: 0 },
  action: { ...layout.center, width: actionWidth, paddingHorizontal: 2 },
});
