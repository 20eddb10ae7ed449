import type { IconName } from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Pressable, StyleSheet, type PressableProps } from "react-native";
import { useColors, useConfig } from "../config.js";
import { Icon } from "./icon.js";
import { layout, touchSize } from "./layout.js";
import { Text } from "./text.js";

interface ButtonProps {
  label: string;
  onPress: () => void;
  disabled?: boolean;
  /** Filled with the accent colour. */
  primary?: boolean;
}

const opacityOf = (pressed: boolean, disabled?: boolean) => ({
  opacity: disabled ? 0.4 : pressed ? 0.6 : 1,
});

/** A button that shows only an icon. */
export function IconButton({
  icon,
  label,
  primary,
  ...props
}: ButtonProps & { icon: IconName }): ReactNode {
  const { accent, accentText, onAccent } = useColors();
  return (
    <Pressable
      role="button"
      aria-label={label}
      style={({ pressed }) => [
        styles.icon,
        primary && { backgroundColor: accent },
        opacityOf(pressed, props.disabled),
      ]}
      {...props}
    >
      <Icon name={icon} color={primary ? onAccent : accentText} />
    </Pressable>
  );
}

/** A button of a form. */
export function Button({
  label,
  primary,
  danger,
  ...props
}: ButtonProps & { danger?: boolean }): ReactNode {
  const { colors, radius } = useConfig().theme;
  return (
    <Pressable
      role="button"
      style={({ pressed }) => [
        styles.button,
        {
          borderRadius: radius * 0.75,
          backgroundColor: primary ? colors.accent : colors.tint,
        },
        opacityOf(pressed, props.disabled),
      ]}
      {...props}
    >
      <Text
        bold
        tone={primary ? "onAccent" : danger ? "danger" : "accent"}
        style={layout.centerText}
      >
        {label}
      </Text>
    </Pressable>
  );
}

/** A small button, such as a reaction. */
export function Chip({
  label,
  icon,
  selected,
  children,
  ...props
}: Omit<PressableProps, "children"> & {
  label: string;
  icon?: IconName;
  selected?: boolean;
  children?: ReactNode;
}): ReactNode {
  const { accent, accentText, border, bubble, tint } = useColors();
  return (
    <Pressable
      role="button"
      aria-selected={selected}
      hitSlop={8}
      style={({ pressed }) => [
        styles.chip,
        {
          borderColor: selected ? accent : border,
          backgroundColor: selected ? tint : bubble,
        },
        opacityOf(pressed),
      ]}
      {...props}
    >
      {icon && <Icon name={icon} size={16} color={accentText} />}
      <Text size="secondary" tone="accent" style={layout.shrink}>
        {label}
      </Text>
      {children}
    </Pressable>
  );
}

const styles = StyleSheet.create({
  icon: {
    ...layout.center,
    width: touchSize,
    height: touchSize,
    borderRadius: touchSize / 2,
  },
  button: { ...layout.center, minHeight: 48, padding: 10 },
  chip: {
    ...layout.line,
    gap: 4,
    maxWidth: "100%",
    paddingHorizontal: 10,
    paddingVertical: 4,
    borderWidth: 1,
    borderRadius: 999,
  },
});
