import type { ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useColors } from "../config.js";

/** A bar that is filled from 0 to 1. Screen readers skip it unless it has a label. */
export function Progress({
  value,
  label,
}: {
  value: number;
  label?: string;
}): ReactNode {
  const { accentText } = useColors();
  const percent = Math.round(100 * Math.min(value || 0, 1));
  return (
    <View
      {...(label && {
        accessible: true,
        role: "progressbar",
        "aria-label": label,
        "aria-valuemin": 0,
        "aria-valuemax": 100,
        "aria-valuenow": percent,
      })}
      style={[styles.bar, { backgroundColor: `${accentText}33` }]}
    >
      <View
        style={[
          styles.bar,
          { width: `${percent}%`, backgroundColor: accentText },
        ]}
      />
    </View>
  );
}

const styles = StyleSheet.create({ bar: { height: 4, borderRadius: 2 } });
