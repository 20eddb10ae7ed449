import { useEffect, useRef, useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { errorText } from "../error-text.js";
import { useConnection } from "../hooks/connection.js";

interface RequestState {
  /** False while a request runs, and without a connection. */
  ready: boolean;
  /** The signal aborts when the component unmounts. */
  run: (request: (signal: AbortSignal) => Promise<unknown>) => void;
  /** Says why the last request has failed, or that there is no connection. */
  problem: ReactNode;
  /** Forgets the failure. */
  reset: () => void;
}

/** Runs the requests of a dialog, which would cover the root's error message. */
export function useRequestState(): RequestState {
  const strings = useStrings();
  const connected = useConnection().status === "connected";
  const [state, setState] = useState<{ busy?: true; error?: unknown }>({});
  const running = useRef<AbortController>(undefined);
  useEffect(() => () => running.current?.abort(), []);
  const text = !connected
    ? strings.needsConnection
    : !!state.error && errorText(state.error, strings);
  return {
    ready: connected && !state.busy,
    run(request) {
      setState({ busy: true });
      request((running.current = new AbortController()).signal).then(
        () => setState({}),
        (error: unknown) => setState({ error }),
      );
    },
    reset: () => setState(({ busy }) => ({ busy })),
    problem: text && (
      <p className="qr-danger" role="alert">
        {text}
      </p>
    ),
  };
}
