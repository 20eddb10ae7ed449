import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { useStored } from "../hooks/stored.js";
import { isTouchScreen } from "../layout.js";
import { CheckField } from "../people/form.js";
import { chime } from "./chime.js";
import { alertsKey, type AlertChoices } from "./host.js";

/** The switches for this device's sounds and desktop notifications. */
export function AlertSettings(): ReactNode {
  const strings = useStrings();
  const [choices, change] = useStored<AlertChoices>(alertsKey);
  const [blocked, setBlocked] = useState(false);
  const setDesktop = async (wanted: boolean) => {
    const desktop =
      wanted && (await Notification.requestPermission()) === "granted";
    setBlocked(wanted && !desktop);
    change((old) => ({ ...old, desktop }));
  };
  return (
    <section className="qr-alert-settings" aria-label={strings.alerts}>
      <div className="qr-section-header">
        <h2>{strings.alerts}</h2>
      </div>
      <CheckField
        label={strings.alertSound}
        checked={choices?.sound}
        onChange={(sound) => {
          change((old) => ({ ...old, sound }));
          if (sound) chime();
        }}
      />
      {"Notification" in window && !isTouchScreen() && (
        <CheckField
          label={strings.alertDesktop}
          checked={choices?.desktop && Notification.permission === "granted"}
          onChange={(wanted) => void setDesktop(wanted)}
        />
      )}
      {blocked && (
        <small className="qr-danger" role="alert">
          {strings.alertsBlocked}
        </small>
      )}
    </section>
  );
}
