import type { ReactNode } from "react";
import {
  Text as NativeText,
  Platform,
  type TextProps as NativeTextProps,
  type TextStyle,
} from "react-native";
import { useConfig } from "../config.js";

const sizes = { small: 0.8, secondary: 0.92, body: 1, title: 1.1, large: 1.5 };

interface TextProps extends NativeTextProps {
  size?: keyof typeof sizes;
  tone?: "text" | "muted" | "accent" | "onAccent" | "danger";
  bold?: boolean;
  /** Aligns the text by its own direction, not by that of the layout. */
  natural?: boolean;
}

/** Returns the theme's font. The system's font scale applies on top of it. */
export function useFont(size: keyof typeof sizes = "body"): TextStyle {
  const { theme, rtl } = useConfig();
  return {
    color: theme.colors.text,
    fontFamily: theme.font,
    fontSize: Math.round(theme.fontSize * sizes[size]),
    // On phones, "left" is the start of the layout.
    textAlign: rtl && Platform.OS === "web" ? "right" : "left",
  };
}

/** A text in the theme's font. */
export function Text({
  size,
  tone = "text",
  bold,
  natural,
  style,
  ...props
}: TextProps): ReactNode {
  const { colors } = useConfig().theme;
  const font = useFont(size);
  const own: TextStyle = {
    ...font,
    color: colors[tone === "accent" ? "accentText" : tone],
    fontWeight: bold ? "600" : "400",
    lineHeight: Math.round(font.fontSize! * 1.35),
    textAlign: natural ? undefined : font.textAlign,
  };
  return <NativeText style={[own, style]} {...props} />;
}
