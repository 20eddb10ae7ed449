import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { localTime } from "../local-time.js";
import { useRequestState } from "./request-state.js";

const hourMillis = 3_600_000;
/** The cluster's limit. */
const maxAheadMillis = 366 * 24 * hourMillis;

const inAnHour = () => Date.now() + hourMillis;
const tomorrowMorning = () => new Date().setHours(24 + 9, 0, 0, 0);

/** Asks for a time to send a message. `children` come first. */
export function ScheduleForm({
  initialMillis,
  action,
  disabled,
  onSubmit,
  onCancel,
  children,
}: {
  initialMillis?: number;
  action: string;
  disabled?: boolean;
  /** `at` is undefined if the user has kept `initialMillis`. */
  onSubmit: (at: Date | undefined, signal: AbortSignal) => Promise<unknown>;
  onCancel: () => void;
  children?: ReactNode;
}): ReactNode {
  const strings = useStrings();
  const { ready, run, problem, reset } = useRequestState();
  const [time, setTime] = useState(localTime(initialMillis ?? inAnHour()));
  const choose = (time: string) => {
    setTime(time);
    reset();
  };
  const submit = async (signal: AbortSignal) => {
    if (initialMillis && time === localTime(initialMillis))
      return onSubmit(undefined, signal);
    const at = new Date(time);
    const ahead = at.getTime() - Date.now();
    // The cluster would send a message for a past time at once.
    if (!(ahead > 0 && ahead < maxAheadMillis))
      throw new Error(strings.scheduleRange);
    return onSubmit(at, signal);
  };
  const preset = (label: string, millis: () => number) => (
    <button
      type="button"
      className="qr-chip"
      onClick={() => choose(localTime(millis()))}
    >
      {label}
    </button>
  );
  return (
    <form
      className="qr-form qr-compose-form"
      onSubmit={(event) => {
        event.preventDefault();
        run(submit);
      }}
    >
      {children}
      <label className="qr-field">
        <span>{strings.sendAt}</span>
        <input
          type="datetime-local"
          value={time}
          onChange={({ target }) => choose(target.value)}
        />
      </label>
      <div className="qr-chips">
        {preset(strings.inAnHour, inAnHour)}
        {preset(strings.tomorrowMorning, tomorrowMorning)}
      </div>
      {problem}
      <div className="qr-buttons">
        <button type="button" className="qr-button" onClick={onCancel}>
          {strings.cancel}
        </button>
        <button className="qr-button qr-primary" disabled={!ready || disabled}>
          {action}
        </button>
      </div>
    </form>
  );
}
