import type { ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { layout } from "../ui/layout.js";
import { Text } from "../ui/text.js";

/** The top of a profile or of a group's details. Empty lines are left out. */
export function Identity({
  avatar,
  name,
  lines,
}: {
  avatar: ReactNode;
  name: string;
  lines: (string | false | undefined)[];
}): ReactNode {
  return (
    <View style={styles.identity}>
      {avatar}
      <Text role="heading" size="large" bold style={styles.name}>
        {name}
      </Text>
      {lines.filter(Boolean).map((line, i) => (
        <Text key={i} selectable tone="muted" style={layout.centerText}>
          {line}
        </Text>
      ))}
    </View>
  );
}

const styles = StyleSheet.create({
  identity: { alignItems: "center", gap: 2, padding: 24, paddingBottom: 16 },
  name: { ...layout.centerText, marginTop: 8 },
});
