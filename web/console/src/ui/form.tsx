import { useId, useState, type ComponentProps, type ReactNode } from "react";
import { fold } from "../../../react/src/search-folding.js";

/** Returns the value of a submitted form's field. */
export type Values = (name: string) => string;

/** A form that is handled in the page. */
export function Form({
  submit,
  ...rest
}: { submit: (values: Values) => void } & ComponentProps<"form">) {
  return (
    <form
      {...rest}
      onSubmit={(event) => {
        event.preventDefault();
        const data = new FormData(event.currentTarget);
        submit((name) => (data.get(name) as string | null) ?? "");
      }}
    />
  );
}

interface FieldProps extends ComponentProps<"input"> {
  label: string;
  help?: ReactNode;
  /** Makes it a select, of values or of pairs of a value and its label. */
  options?: (string | [string, string])[];
  /** Makes it a text area. */
  rows?: number;
  changed?: (value: string) => void;
}

/** A labelled input, select or text area. */
export function Field({
  label,
  help,
  options,
  rows,
  changed,
  ...input
}: FieldProps) {
  const id = useId();
  const common = {
    id,
    name: input.name,
    defaultValue: input.defaultValue,
    required: input.required,
    spellCheck: false,
    "aria-describedby": help ? `${id}-help` : undefined,
    onChange: (event: { target: { value: string } }) =>
      changed?.(event.target.value),
  };
  return (
    <div className="field">
      <label htmlFor={id}>{label}</label>
      {options ? (
        <select {...common}>
          {options
            .map((o) => (typeof o === "string" ? [o, o] : o))
            .map(([value, text]) => (
              <option key={value} value={value}>
                {text}
              </option>
            ))}
        </select>
      ) : rows ? (
        <textarea {...common} rows={rows} />
      ) : (
        <input autoComplete="off" autoCapitalize="off" {...common} {...input} />
      )}
      {help && <small id={`${id}-help`}>{help}</small>}
    </div>
  );
}

/** A box that filters a list while the operator types. */
export function useFilter(
  label: string,
): [box: ReactNode, matches: (...texts: unknown[]) => boolean] {
  const [text, setText] = useState("");
  const wanted = fold(text).trim();
  return [
    <input
      type="search"
      aria-label={label}
      placeholder={label}
      value={text}
      onChange={(e) => setText(e.target.value)}
    />,
    (...texts) => !wanted || fold(texts.join(" ")).includes(wanted),
  ];
}

/** Secrets that the cluster returns only once. */
export function Secrets({ of }: { of: Record<string, string> }) {
  return (
    <>
      <p>Copy this now. It is not shown again.</p>
      {Object.entries(of).map(([label, value]) => (
        <Field
          key={label}
          label={label}
          className="mono"
          readOnly
          defaultValue={value}
          onFocus={(e) => e.target.select()}
        />
      ))}
    </>
  );
}
