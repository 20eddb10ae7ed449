import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useDisappearing } from "../hooks/compose/disappearing.js";
import type { ComposerDialogProps } from "./props.js";
import { useRequestState } from "./request-state.js";

const lifetimes = [10, 60, 3600, 86_400, 604_800, 2_592_000];

/** Sets the lifetime of a conversation's new messages, or of the user's next one. */
export function DisappearingDialog({
  conversation,
  thread,
  onClose,
}: ComposerDialogProps): ReactNode {
  const strings = useStrings();
  const lifetime = useDisappearing(conversation, thread);
  const { chatSeconds, nextSeconds, mayChangeChat } = lifetime;
  const { ready, run, problem } = useRequestState();
  const options = (current: number, below = Infinity) =>
    [...new Set([...lifetimes, current])]
      .filter((seconds) => seconds > 0 && seconds < below)
      .sort((a, b) => a - b)
      .map((seconds) => (
        <option key={seconds} value={seconds}>
          {strings.lifetime(seconds)}
        </option>
      ));
  // Arrow keys change a closed select at each step, and everybody would be told of each. So the choice waits for Save.
  const save = (form: FormData) => {
    const [chat, next] = [form.get("chat"), form.get("next")];
    lifetime.setNextSeconds(Number(next));
    if (chat === null || Number(chat) === chatSeconds) onClose();
    else run(() => lifetime.setChatSeconds(Number(chat)).then(onClose));
  };
  return (
    <Dialog label={strings.disappearingMessages} onClose={onClose}>
      <form
        className="qr-form qr-compose-form"
        onSubmit={(event) => {
          event.preventDefault();
          save(new FormData(event.currentTarget));
        }}
      >
        <p>{strings.lifetimeHint}</p>
        <label className="qr-field">
          <span>{strings.lifetimeOfChat}</span>
          <select
            key={chatSeconds}
            name="chat"
            defaultValue={chatSeconds}
            disabled={!mayChangeChat || !ready}
          >
            <option value={0}>{strings.lifetimeOff}</option>
            {options(chatSeconds)}
          </select>
        </label>
        <label className="qr-field">
          <span>{strings.lifetimeOfNext}</span>
          <select name="next" defaultValue={nextSeconds}>
            <option value={0}>{strings.lifetimeLikeChat}</option>
            {options(nextSeconds, chatSeconds || Infinity)}
          </select>
        </label>
        {mayChangeChat && problem}
        <div className="qr-buttons">
          <button type="button" className="qr-button" onClick={onClose}>
            {strings.cancel}
          </button>
          <button className="qr-button qr-primary">{strings.save}</button>
        </div>
      </form>
    </Dialog>
  );
}
