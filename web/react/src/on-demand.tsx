import { useEffect, useState, type ComponentType, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { Dialog } from "./dialog.js";
import { Failure, Guard } from "./guard.js";

/**
 * Returns a component whose code is loaded when it is first rendered. Unlike `React.lazy`, it
 * suspends no parent and can try again after a failed download.
 */
export function onDemand<P extends object>(
  load: () => Promise<ComponentType<P>>,
  /** Shown until the code is there, and if it cannot be loaded. */
  Placeholder?: ComponentType<P>,
): (props: P) => ReactNode {
  let loaded: ComponentType<P> | undefined;
  return function OnDemand(props) {
    const strings = useStrings();
    const [{ Component, failed }, setState] = useState<{
      Component?: ComponentType<P>;
      failed?: boolean;
    }>({ Component: loaded });
    useEffect(() => {
      if (Component || failed) return;
      load().then(
        (found) => setState({ Component: (loaded = found) }),
        () => setState({ failed: true }),
      );
    }, [Component, failed]);
    if (Component)
      return (
        <Guard>
          <Component {...props} />
        </Guard>
      );
    if (Placeholder) return <Placeholder {...props} />;
    if (!failed) return null;
    const failure = (
      <Failure text={strings.cannotLoad} onRetry={() => setState({})} />
    );
    // What can be closed is a dialog, and its failure must be closable too.
    const { onClose } = props as { onClose?: () => void };
    return onClose ? (
      <Dialog label={strings.unavailable} onClose={onClose}>
        {failure}
      </Dialog>
    ) : (
      failure
    );
  };
}
