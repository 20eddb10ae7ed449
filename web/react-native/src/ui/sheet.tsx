import { useAction } from "@quorate/react/internal";
import { createContext, useContext, type ReactNode } from "react";
import { Pressable, ScrollView, StyleSheet, View } from "react-native";
import Animated, { FadeIn, SlideInDown } from "react-native-reanimated";
import { useSafeAreaInsets } from "react-native-safe-area-context";
import { useConfig } from "../config.js";
import { Button } from "./buttons.js";
import { ErrorNote } from "./fields.js";
import { layout } from "./layout.js";
import { Text } from "./text.js";

/** What lies over a screen: a sheet or a photo. There is one at a time. */
export interface Overlay {
  show: (content: ReactNode) => void;
  close: () => void;
}

export const OverlayContext = createContext<Overlay | undefined>(undefined);

/** Returns the overlay of the surrounding screen. A row does not hold its own sheet, because the list reuses rows. */
export function useOverlay(): Overlay {
  return useContext(OverlayContext)!;
}

/** A sheet at the bottom of the screen. It is no `Modal`, because iOS opens no picker or second modal while one closes. */
export function Sheet({
  title,
  footer,
  children,
}: {
  title?: string;
  /** Stays in view while the rest scrolls. */
  footer?: ReactNode;
  children: ReactNode;
}): ReactNode {
  const { strings, theme } = useConfig();
  const { close } = useOverlay();
  const insets = useSafeAreaInsets();
  return (
    <View style={[styles.frame, { paddingTop: insets.top + 48 }]}>
      <Animated.View entering={FadeIn.duration(150)} style={styles.backdrop}>
        <Pressable
          role="button"
          aria-label={strings.close}
          style={layout.fill}
          onPress={close}
        />
      </Animated.View>
      <Animated.View
        entering={SlideInDown.duration(200)}
        style={{
          flexShrink: 1,
          paddingTop: 8,
          paddingBottom: insets.bottom + 8,
          paddingLeft: insets.left,
          paddingRight: insets.right,
          backgroundColor: theme.colors.surface,
          borderTopLeftRadius: theme.radius,
          borderTopRightRadius: theme.radius,
        }}
      >
        <ScrollView
          keyboardShouldPersistTaps="handled"
          alwaysBounceVertical={false}
        >
          {!!title && (
            <Text role="heading" size="title" bold style={styles.title}>
              {title}
            </Text>
          )}
          {children}
        </ScrollView>
        {footer && <View style={layout.padded}>{footer}</View>}
      </Animated.View>
    </View>
  );
}

/** Asks before an action that cannot be undone. It stays open, with the reason, if the action fails. */
export function Confirm({
  question,
  action,
  onConfirm,
  onDone,
}: {
  question: string;
  action: string;
  onConfirm: () => unknown;
  onDone?: () => void;
}): ReactNode {
  const { strings } = useConfig();
  const { close } = useOverlay();
  const { busy, error, run } = useAction();
  const confirm = () =>
    run(
      () => Promise.resolve(onConfirm()),
      () => {
        close();
        onDone?.();
      },
    );
  return (
    <Sheet>
      <View style={layout.padded}>
        <Text>{question}</Text>
        <ErrorNote error={error} />
        <Button danger label={action} disabled={busy} onPress={confirm} />
        <Button label={strings.cancel} onPress={close} />
      </View>
    </Sheet>
  );
}

const styles = StyleSheet.create({
  frame: { flex: 1, justifyContent: "flex-end" },
  backdrop: { position: "absolute", inset: 0, backgroundColor: "#0007" },
  title: { paddingHorizontal: 16, paddingVertical: 8 },
});
