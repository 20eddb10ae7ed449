import type { ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useColors } from "../config.js";
import { layout } from "./layout.js";
import { Text } from "./text.js";

/** An unread count, a sign, or without either a dot. */
export function Badge({
  value = "",
  label,
  muted,
}: {
  value?: number | string;
  label: string;
  muted?: boolean;
}): ReactNode {
  const colors = useColors();
  return (
    <View
      accessible
      role="img"
      aria-label={label}
      style={[
        value ? styles.badge : styles.dot,
        { backgroundColor: muted ? colors.muted : colors.accent },
      ]}
    >
      {!!value && (
        <Text
          size="small"
          bold
          style={{ color: muted ? colors.surface : colors.onAccent }}
        >
          {Number(value) > 999 ? "999+" : value}
        </Text>
      )}
    </View>
  );
}

const styles = StyleSheet.create({
  badge: {
    ...layout.center,
    minWidth: 21,
    paddingHorizontal: 6,
    paddingVertical: 1.5,
    borderRadius: 999,
  },
  dot: { width: 12, height: 12, borderRadius: 6 },
});
