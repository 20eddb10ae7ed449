import { errorOf, type Skipped } from "@quorate/client";
import { useEffect, useRef, useState } from "react";
import { useSession } from "../provider.js";

/** Throws if a request was refused for some of its users. `errorText` translates each reason. */
export function requireAll({ skipped }: { skipped: Skipped[] }): void {
  const refusals = skipped.flatMap(({ subject, error }) =>
    error ? [[subject, errorOf(error)] as const] : [],
  );
  // What is so already has not failed.
  const failed = refusals.filter(([, { code }]) => code !== "exists");
  if (failed.length > 0)
    throw Object.assign(
      new Error(
        failed.map(([id, error]) => `${id}: ${error.message}`).join("; "),
      ),
      { skipped: failed },
    );
}

/** Runs one request at a time for a form, and keeps its error. If the form is gone by then, the error is reported. */
export function useAction(): {
  busy: boolean;
  error?: Error;
  clearError: () => void;
  run: (work: () => Promise<unknown>, onDone?: () => void) => void;
} {
  const { report } = useSession();
  const [state, setState] = useState<{ busy: boolean; error?: Error }>({
    busy: false,
  });
  const mounted = useRef(false);
  useEffect(() => {
    mounted.current = true;
    return () => void (mounted.current = false);
  }, []);
  return {
    ...state,
    clearError: () => state.error && setState({ busy: false }),
    run(work, onDone) {
      if (state.busy) return;
      setState({ busy: true });
      work().then(
        () => {
          setState({ busy: false });
          if (mounted.current) onDone?.();
        },
        (error: Error) =>
          mounted.current ? setState({ busy: false, error }) : report(error),
      );
    },
  };
}
