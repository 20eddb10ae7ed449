import { createContext, useContext, type Provider } from "react";

/** Returns the provider with which a frame gives its state to its parts, and the hook with which they read it. */
export function frameContext<State>(
  frame: string,
): [Provider<State | undefined>, () => State] {
  const context = createContext<State | undefined>(undefined);
  function useFrame(): State {
    const state = useContext(context);
    if (!state) throw new Error(`This part must be inside a <${frame}>`);
    return state;
  }
  return [context.Provider, useFrame];
}
