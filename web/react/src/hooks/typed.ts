import type { Draft, Message } from "@quorate/client";
import { createContext, useContext } from "react";

/** The `messageTypes` of the nearest `KitProvider` or `ChatRoot`. */
export const TypesContext = createContext<readonly { type: string }[]>([]);

/** Returns a function that reports whether a message is of one of the app's types. Its text is then not the user's to edit. */
export function useIsTyped(): (message: Message | Draft) => boolean {
  const types = useContext(TypesContext);
  return ({ elements = [] }) =>
    elements.some(
      ({ what }) =>
        what?.case === "custom" &&
        types.some(({ type }) => type === what.value.type),
    );
}
