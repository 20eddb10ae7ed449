import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { Refusal, useSubmit } from "./submit.js";

/** Asks for the name of a folder or a topic. It stays open if the name is refused. */
export function NameDialog({
  label,
  initial = "",
  onSubmit,
  onClose,
}: {
  label: string;
  initial?: string;
  onSubmit: (name: string) => Promise<unknown>;
  onClose: () => void;
}): ReactNode {
  const strings = useStrings();
  const [text, setText] = useState(initial);
  const { busy, error, submit } = useSubmit();
  const name = text.trim();
  return (
    <Dialog label={label} onClose={onClose}>
      <form
        className="qr-form"
        onSubmit={(event) => {
          event.preventDefault();
          if (name === initial) onClose();
          else submit(() => onSubmit(name).then(onClose));
        }}
      >
        <label className="qr-field">
          <span>{strings.itemName}</span>
          <input
            value={text}
            dir="auto"
            autoComplete="off"
            onChange={({ target }) => setText(target.value)}
          />
        </label>
        <Refusal error={error} />
        <div className="qr-buttons">
          <button className="qr-button qr-primary" disabled={busy || !name}>
            {initial ? strings.save : strings.createItem}
          </button>
        </div>
      </form>
    </Dialog>
  );
}
