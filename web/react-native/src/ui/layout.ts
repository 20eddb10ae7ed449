import { StyleSheet } from "react-native";

/** The smallest size of anything that is tapped, by Apple's guidelines. */
export const touchSize = 44;

/** Styles that many components share. */
export const layout = StyleSheet.create({
  fill: { flex: 1 },
  shrink: { flexShrink: 1 },
  line: { flexDirection: "row", alignItems: "center", gap: 6 },
  wrap: {
    flexDirection: "row",
    flexWrap: "wrap",
    alignItems: "center",
    gap: 6,
  },
  center: { alignItems: "center", justifyContent: "center" },
  centerText: { textAlign: "center" },
  padded: { padding: 16, gap: 12 },
});
