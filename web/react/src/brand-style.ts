import type { CSSProperties } from "react";
import type { Brand } from "./headless/theme.js";

/** Returns the CSS variables that give a `.qr-root` its brand. */
export function variablesOf({
  color,
  font,
  radius,
  solid,
}: Brand): CSSProperties {
  return {
    "--qr-accent": color,
    "--qr-own-bubble": solid ? "var(--qr-accent)" : undefined,
    "--qr-font": font,
    "--qr-radius": radius === undefined ? undefined : `${radius}px`,
  } as CSSProperties;
}
