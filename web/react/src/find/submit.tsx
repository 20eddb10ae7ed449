import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { errorText } from "../error-text.js";

/** Runs the request of a form, and keeps its failure. A toast would lie behind the form's dialog. */
export function useSubmit(): {
  busy?: boolean;
  error?: unknown;
  submit: (work: () => Promise<unknown>) => void;
} {
  const [state, setState] = useState<{ busy?: boolean; error?: unknown }>({});
  return {
    ...state,
    submit(work) {
      setState({ busy: true });
      work().then(
        () => setState({}),
        (error: unknown) => setState({ error }),
      );
    },
  };
}

/** Says why a form's request has failed, if it has. */
export function Refusal({ error }: { error: unknown }): ReactNode {
  const strings = useStrings();
  return (
    !!error && (
      <p className="qr-danger" role="alert">
        {errorText(error, strings)}
      </p>
    )
  );
}
