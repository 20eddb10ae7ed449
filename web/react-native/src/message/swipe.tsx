import { useStable } from "@quorate/react/internal";
import { useMemo, type ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { Gesture, GestureDetector } from "react-native-gesture-handler";
import Animated, {
  clamp,
  useAnimatedStyle,
  useSharedValue,
  withTiming,
} from "react-native-reanimated";
import { scheduleOnRN } from "react-native-worklets";
import { useConfig } from "../config.js";
import { Icon } from "../ui/icon.js";

/** How far a message must be pulled. */
const distance = 56;

/** Replies to a message that is pulled towards the start of the line. The other direction is the system's gesture for back. */
export function SwipeToReply({
  id,
  enabled,
  onReply,
  children,
}: {
  id: string;
  enabled: boolean;
  onReply: () => void;
  children: ReactNode;
}): ReactNode {
  const sign = useConfig().rtl ? 1 : -1;
  const pulled = useSharedValue(0);
  const reply = useStable(onReply);
  const pan = useMemo(
    () =>
      Gesture.Pan()
        .withTestId(`swipe ${id}`)
        .enabled(enabled)
        .activeOffsetX(sign * 16)
        .failOffsetY([-12, 12])
        .onUpdate(({ translationX }) => {
          "worklet";
          pulled.set(clamp(sign * translationX, 0, distance * 1.3));
        })
        .onEnd(({ translationX }, completed) => {
          "worklet";
          if (completed && sign * translationX >= distance) scheduleOnRN(reply);
          pulled.set(withTiming(0));
        }),
    [id, enabled, sign, pulled, reply],
  );
  const moved = useAnimatedStyle(() => ({
    transform: [{ translateX: sign * pulled.get() }],
  }));
  const shown = useAnimatedStyle(() => ({ opacity: pulled.get() / distance }));
  return (
    <GestureDetector gesture={pan} touchAction="pan-y">
      <View collapsable={false}>
        <Animated.View style={[styles.icon, shown]}>
          <Icon name="reply" />
        </Animated.View>
        <Animated.View style={moved}>{children}</Animated.View>
      </View>
    </GestureDetector>
  );
}

const styles = StyleSheet.create({
  icon: {
    position: "absolute",
    top: 0,
    bottom: 0,
    end: 16,
    justifyContent: "center",
  },
});
