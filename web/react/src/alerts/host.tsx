import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { useStored } from "../hooks/stored.js";
import { loadScreens, onDemand } from "../on-demand.js";

/** How the user wants to learn of new messages on this device. */
export interface AlertChoices {
  sound?: boolean;
  desktop?: boolean;
}

/** The key of the stored `AlertChoices`. */
export const alertsKey = "alerts";

const Alerts = /* @__PURE__ */ onDemand<object>(
  async () => (await loadScreens()).Alerts,
  () => null,
);

/** Loads and runs the alerts once the user has turned one on. */
export function AlertHost(): ReactNode {
  const [choices] = useStored<AlertChoices>(alertsKey);
  return (
    useConfig().alerts && (choices?.sound || choices?.desktop) && <Alerts />
  );
}
