import type { ComponentProps, ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { errorText } from "../error-text.js";
import { useAction } from "../hooks/people/action.js";

/** Shows why a request has failed. A modal dialog would cover the toast. */
export function ErrorNote({ error }: { error?: Error }): ReactNode {
  const strings = useStrings();
  return (
    error && (
      <p className="qr-danger" role="alert" dir="auto">
        {errorText(error, strings)}
      </p>
    )
  );
}

/** A plain button with a text. */
export function Button({
  className = "",
  ...props
}: ComponentProps<"button">): ReactNode {
  return (
    <button type="button" className={`qr-button ${className}`} {...props} />
  );
}

/** A dialog with one form. It closes when `onSubmit` resolves, and otherwise shows the error and keeps what was typed. */
export function FormDialog({
  label,
  action,
  danger,
  onSubmit,
  onDone,
  onClose,
  extra,
  children,
}: {
  label: string;
  /** The text of the submit button. */
  action: string;
  danger?: boolean;
  onSubmit: (field: (name: string) => string) => Promise<unknown>;
  /** Called instead of `onClose` after a success. */
  onDone?: () => void;
  onClose: () => void;
  /** Shown instead of the button that cancels. */
  extra?: ReactNode;
  children: ReactNode;
}): ReactNode {
  const strings = useStrings();
  const { busy, error, clearError, run } = useAction();
  return (
    <Dialog label={label} onClose={onClose}>
      <form
        className="qr-form"
        onChange={clearError}
        onSubmit={(event) => {
          event.preventDefault();
          event.stopPropagation();
          const data = new FormData(event.currentTarget);
          const field = (name: string) =>
            ((data.get(name) as string | null) ?? "").trim();
          run(() => onSubmit(field), onDone ?? onClose);
        }}
      >
        {children}
        <div className="qr-form-end">
          <ErrorNote error={error} />
          <div className="qr-buttons">
            {extra ?? <Button onClick={onClose}>{strings.cancel}</Button>}
            <Button
              type="submit"
              className={danger ? "qr-danger" : "qr-primary"}
              aria-disabled={busy}
            >
              {action}
            </Button>
          </div>
        </div>
      </form>
    </Dialog>
  );
}

/** A text input with its label. */
export function TextField({
  label,
  ...props
}: { label: string } & ComponentProps<"input">): ReactNode {
  return (
    <label className="qr-field">
      <span>{label}</span>
      <input dir="auto" autoComplete="off" {...props} />
    </label>
  );
}

/** A choice of one value, with its label. With `name` instead of `value`, the form keeps the choice. */
export function SelectField<T extends string | number>({
  label,
  options,
  onChange,
  ...props
}: {
  label: string;
  options: readonly (readonly [value: T, text: string])[];
  name?: string;
  value?: T;
  defaultValue?: T;
  onChange?: (value: T) => void;
}): ReactNode {
  return (
    <label className="qr-field">
      <span>{label}</span>
      <select
        {...props}
        onChange={({ target }) => onChange?.(options[target.selectedIndex]![0])}
      >
        {options.map(([value, text]) => (
          <option key={value} value={value}>
            {text}
          </option>
        ))}
      </select>
    </label>
  );
}

/** A checkbox with its label. */
export function CheckField({
  label,
  checked = false,
  onChange,
}: {
  label: string;
  checked?: boolean;
  onChange: (checked: boolean) => void;
}): ReactNode {
  return (
    <label className="qr-check-field">
      <input
        type="checkbox"
        checked={checked}
        onChange={({ target }) => onChange(target.checked)}
      />
      <span>{label}</span>
    </label>
  );
}
