import { iconPaths, type IconName } from "@quorate/react/internal";
import type { ReactNode } from "react";
import { View } from "react-native";
import { Path, Svg } from "react-native-svg";
import { useConfig } from "../config.js";

const mirrored: readonly IconName[] = ["back", "reply", "recall"];

/** An icon of the web kit. Screen readers skip it unless it has a label. */
export function Icon({
  name,
  size = 24,
  color,
  label,
}: {
  name: IconName;
  size?: number;
  color?: string;
  label?: string;
}): ReactNode {
  const { theme, rtl } = useConfig();
  return (
    <View
      {...(label
        ? { accessible: true, role: "img", "aria-label": label }
        : { "aria-hidden": true })}
      style={rtl && mirrored.includes(name) && { transform: [{ scaleX: -1 }] }}
    >
      <Svg width={size} height={size} viewBox="0 0 24 24">
        <Path
          d={iconPaths[name]}
          fill="none"
          stroke={color ?? theme.colors.muted}
          strokeWidth={1.8}
          strokeLinecap="round"
          strokeLinejoin="round"
        />
      </Svg>
    </View>
  );
}
