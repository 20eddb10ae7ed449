import { useMemo, type ReactNode } from "react";
import { Platform, View, type ViewProps } from "react-native";
import { ConfigContext, useConfig } from "../config.js";

/** A view that lays its children out in a direction. With "auto", that is the direction around it. */
export function Direction({
  dir: wanted,
  style,
  ...props
}: ViewProps & { dir: "ltr" | "rtl" | "auto" }): ReactNode {
  const config = useConfig();
  const rtl = wanted === "auto" ? config.rtl : wanted === "rtl";
  const dir = rtl ? "rtl" : "ltr";
  const inside = useMemo(() => ({ ...config, rtl }), [config, rtl]);
  return (
    <ConfigContext value={inside}>
      <View
        {...props}
        {...(Platform.OS === "web"
          ? { dir, style }
          : { style: [style, { direction: dir }] })}
      />
    </ConfigContext>
  );
}
