import { createContext, useContext, type ReactNode } from "react";

/** A message to show. A reply in a thread also names the thread's root. A root that names itself opens its thread. */
export interface MessageTarget {
  id: string;
  thread?: string;
}

/** A side panel of a conversation. */
export interface SidePanel {
  /** Tells panels apart. A panel that replaces one with the same key keeps its state. */
  key: string;
  title: string;
  content: ReactNode;
  /** Shown in the panel's header. */
  actions?: ReactNode;
}

/** Opens other parts of the messenger. A function is missing where the layout has no such part, and its buttons are then hidden. */
export interface Navigation {
  /** Opens a conversation, or closes the open one for "". */
  openChat?: (conversation: string, at?: MessageTarget) => void;
  /** Shows a message of the open conversation. */
  showMessage?: (at: MessageTarget) => void;
  openProfile?: (user: string) => void;
  /** Opens a panel beside the open conversation. From inside a panel it covers that one, and otherwise it replaces all. */
  openPanel?: (panel: SidePanel) => void;
  /** Inside a panel: closes it. */
  closePanel?: () => void;
}

/** A part that provides a function passes on those of the parts around it. */
export const NavigationContext = createContext<Navigation>({});

/** Returns what can be opened from here. */
export function useNavigation(): Navigation {
  return useContext(NavigationContext);
}
