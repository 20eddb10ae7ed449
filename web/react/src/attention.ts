import { hasLayout, isTouchScreen } from "./layout.js";

/**
 * Reports whether the user is away from the page: it is hidden, or another window has the focus. The focus says
 * nothing in a frame, which lacks it while the user works in the page around it, nor on a phone or in jsdom.
 */
export function isAway(): boolean {
  return (
    document.hidden ||
    (hasLayout() && !document.hasFocus() && top === self && !isTouchScreen())
  );
}

/** Calls back when `isAway` may have changed, until the returned function is called. */
export function onAwayChange(listener: () => void): () => void {
  const each = (method: "addEventListener" | "removeEventListener") => {
    document[method]("visibilitychange", listener);
    for (const type of ["focus", "blur"])
      document.defaultView?.[method](type, listener);
  };
  each("addEventListener");
  return () => each("removeEventListener");
}
