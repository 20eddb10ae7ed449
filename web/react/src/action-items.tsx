import type { ReactNode } from "react";
import type { AppAction } from "./headless/app-actions.js";

/** The app's own entries of a menu. */
export function ActionItems({
  actions,
}: {
  actions: readonly AppAction[];
}): ReactNode {
  return actions.map(({ label, icon, danger, run }, i) => (
    <button
      key={i}
      type="button"
      className={danger ? "qr-menu-item qr-danger" : "qr-menu-item"}
      onClick={() => void run()}
    >
      <span className="qr-action-icon" aria-hidden>
        {icon}
      </span>
      <span>{label}</span>
    </button>
  ));
}
