import { createContext, useContext } from "react";

/** A message to show. A reply in a thread also names the thread's root. */
export interface MessageTarget {
  id: string;
  thread?: string;
}

/** Opens other parts of the messenger. A function is missing where the layout has no such part, and its buttons are then hidden. */
export interface Navigation {
  /** Opens a conversation, or closes the open one for "". */
  openChat?: (conversation: string, at?: MessageTarget) => void;
  /** Shows a message of the open conversation. */
  showMessage?: (at: MessageTarget) => void;
  openProfile?: (user: string) => void;
}

/** A part that provides a function passes on those of the parts around it. */
export const NavigationContext = createContext<Navigation>({});

/** Returns what can be opened from here. */
export function useNavigation(): Navigation {
  return useContext(NavigationContext);
}
