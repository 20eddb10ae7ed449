import type { ComponentProps, ReactNode } from "react";
import { iconPaths, type IconName } from "./headless/icons.js";

export type { IconName };

/** An icon. Screen readers skip it unless it has a label. */
export function Icon({
  name,
  label,
}: {
  name: IconName;
  label?: string;
}): ReactNode {
  return (
    <svg
      className={`qr-icon qr-icon-${name}`}
      viewBox="0 0 24 24"
      role="img"
      aria-label={label}
      aria-hidden={!label}
    >
      <path d={iconPaths[name]} />
    </svg>
  );
}

/** A button that shows only an icon. */
export function IconButton({
  icon,
  label,
  className = "",
  ...props
}: { icon: IconName; label: string } & ComponentProps<"button">): ReactNode {
  return (
    <button
      type="button"
      className={`qr-icon-button ${className}`}
      aria-label={label}
      title={label}
      {...props}
    >
      <Icon name={icon} />
    </button>
  );
}
