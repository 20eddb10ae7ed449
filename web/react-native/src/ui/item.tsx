import type { IconName } from "@quorate/react/internal";
import type { ReactNode } from "react";
import { Pressable, StyleSheet, View, type PressableProps } from "react-native";
import { useColors } from "../config.js";
import { Icon } from "./icon.js";
import { layout } from "./layout.js";
import { Text } from "./text.js";

interface ItemProps extends Omit<PressableProps, "children"> {
  label: string;
  detail?: string;
  icon?: IconName;
  danger?: boolean;
  /** Makes it one of several choices. */
  checked?: boolean;
  leading?: ReactNode;
  trailing?: ReactNode;
}

/** A line of a menu or of a list of people. */
export function Item({
  label,
  detail,
  icon,
  danger,
  checked,
  leading,
  trailing,
  ...props
}: ItemProps): ReactNode {
  const colors = useColors();
  return (
    <Pressable
      role={
        checked !== undefined ? "radio" : props.onPress ? "button" : undefined
      }
      aria-checked={checked}
      style={({ pressed }) => [
        styles.item,
        pressed && props.onPress && { backgroundColor: colors.hover },
      ]}
      {...props}
    >
      {icon && <Icon name={icon} color={danger ? colors.danger : undefined} />}
      {leading}
      <View style={layout.fill}>
        <Text tone={danger ? "danger" : "text"} numberOfLines={2}>
          {label}
        </Text>
        {!!detail && (
          <Text size="secondary" tone="muted" numberOfLines={2}>
            {detail}
          </Text>
        )}
      </View>
      {trailing}
      {checked && <Icon name="check" color={colors.accentText} />}
    </Pressable>
  );
}

/** The heading of some items. */
export function Heading({ children }: { children: string }): ReactNode {
  return (
    <Text role="heading" size="secondary" tone="muted" bold style={styles.head}>
      {children}
    </Text>
  );
}

/** Stands in for an empty list. */
export function Hint({ children }: { children: string }): ReactNode {
  return (
    <Text tone="muted" style={styles.hint}>
      {children}
    </Text>
  );
}

const styles = StyleSheet.create({
  item: {
    ...layout.line,
    gap: 14,
    minHeight: 50,
    paddingHorizontal: 16,
    paddingVertical: 8,
  },
  head: { paddingHorizontal: 16, paddingTop: 16, paddingBottom: 4 },
  hint: { ...layout.centerText, padding: 32 },
});
