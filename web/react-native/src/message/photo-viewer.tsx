import { useFileLink } from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Image, StyleSheet, View } from "react-native";
import { Gesture, GestureDetector } from "react-native-gesture-handler";
import Animated, {
  clamp,
  useAnimatedStyle,
  useSharedValue,
  withTiming,
} from "react-native-reanimated";
import { useSafeAreaInsets } from "react-native-safe-area-context";
import { useStrings } from "../config.js";
import { IconButton } from "../ui/buttons.js";
import { layout } from "../ui/layout.js";
import { useOverlay } from "../ui/sheet.js";

const maxZoom = 6;

/** A photo on the whole screen, which a pinch or a double tap zooms. The original covers the preview once it has loaded. */
export function PhotoViewer({
  conversation,
  fileId,
  preview,
  name,
}: {
  conversation: string;
  fileId: string;
  preview?: string;
  name: string;
}): ReactNode {
  const strings = useStrings();
  const { close } = useOverlay();
  const { top } = useSafeAreaInsets();
  const original = useFileLink(conversation, fileId).link?.original?.url;
  const size = useSharedValue({ width: 0, height: 0 });
  const zoom = useSharedValue(1);
  const shift = useSharedValue({ x: 0, y: 0 });
  const gestures = Gesture.Simultaneous(
    Gesture.Pinch().onChange(({ scaleChange }) => {
      "worklet";
      zoom.set(clamp(zoom.get() * scaleChange, 1, maxZoom));
    }),
    Gesture.Pan().onChange(({ changeX, changeY }) => {
      "worklet";
      // In shares of the part that lies outside the screen, so that zooming out brings the photo back.
      const { width, height } = size.get();
      const spare = Math.max(zoom.get() - 1, 0.01) / 2;
      shift.set({
        x: clamp(shift.get().x + changeX / (width * spare), -1, 1),
        y: clamp(shift.get().y + changeY / (height * spare), -1, 1),
      });
    }),
    Gesture.Tap()
      .numberOfTaps(2)
      .onEnd(() => {
        "worklet";
        if (zoom.get() === 1) shift.set({ x: 0, y: 0 });
        zoom.set(withTiming(zoom.get() > 1 ? 1 : 2.5));
      }),
  );
  const moved = useAnimatedStyle(() => {
    const spare = (zoom.get() - 1) / 2;
    return {
      transform: [
        { translateX: shift.get().x * spare * size.get().width },
        { translateY: shift.get().y * spare * size.get().height },
        { scale: zoom.get() },
      ],
    };
  });
  return (
    <View
      style={styles.viewer}
      onLayout={({ nativeEvent }) => size.set(nativeEvent.layout)}
    >
      <GestureDetector gesture={gestures}>
        <Animated.View
          accessible
          role="img"
          aria-label={name}
          style={[layout.fill, moved]}
        >
          {[preview, original].map(
            (uri, i) =>
              !!uri && (
                <Image
                  key={i}
                  source={{ uri }}
                  resizeMode="contain"
                  style={StyleSheet.absoluteFill}
                />
              ),
          )}
        </Animated.View>
      </GestureDetector>
      <View style={[styles.close, { top: top + 8 }]}>
        <IconButton
          primary
          icon="close"
          label={strings.close}
          onPress={close}
        />
      </View>
    </View>
  );
}

const styles = StyleSheet.create({
  viewer: { flex: 1, overflow: "hidden", backgroundColor: "#000" },
  close: { position: "absolute", end: 12 },
});
