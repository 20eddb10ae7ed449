import { useEffect, useState, type ComponentType, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { Dialog } from "./dialog.js";
import { Failure, Guard } from "./guard.js";
import { useConnection } from "./hooks/connection.js";
import { hasLayout } from "./layout.js";
import type * as screens from "./screens.js";

type Screens = Omit<typeof screens, "scalePhoto" | "EmojiPicker">;

/** Loads the chunk with the rarely used screens. */
export const loadScreens = (): Promise<typeof screens> =>
  import("./screens.js");

/**
 * Returns a component of screens.ts, which is loaded on demand. Its type names only the props, so that the package's
 * declarations do not import the screen's own, which may need a library that CommonJS cannot load.
 */
export function screen<Name extends keyof Screens>(
  name: Name,
): (...props: Parameters<Screens[Name]>) => ReactNode {
  const load = async () => (await loadScreens())[name] as ComponentType<object>;
  return onDemand(load) as (...props: unknown[]) => ReactNode;
}

/** The first chats and messages load before this. */
const prefetchMillis = 2000;

/**
 * Loads the on-demand screens in the background, so that they open without a connection too.
 * It waits for a connection, because a browser may remember a failed import until the next reload.
 */
export function usePrefetch(): void {
  const connected = useConnection().status === "connected";
  useEffect(() => {
    const { connection } = navigator as { connection?: { saveData?: boolean } };
    if (!connected || connection?.saveData || !hasLayout()) return;
    const prefetch = () =>
      loadScreens()
        .then(() => import("./compose/emoji-search.js"))
        .catch(() => {}); // a screen reports the failure when it is opened
    const timer = setTimeout(() => void prefetch(), prefetchMillis);
    return () => clearTimeout(timer);
  }, [connected]);
}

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
