import {
  createContext,
  useContext,
  useState,
  type ReactNode,
  type Ref,
} from "react";
import { useStrings } from "../config.js";
import { frameContext } from "../frame-context.js";
import { useSender } from "../headless/sender.js";
import { useUser } from "../hooks/provider.js";
import type { FrameProps, MessageViewProps } from "../props.js";
import { useContextMenu, type ContextMenu } from "./context-menu.js";

/** What the parts of a message know. */
export interface MessageFrameState extends MessageViewProps {
  /** Whether it is the user's own. */
  own: boolean;
  /** Its sender's name. */
  sender: string;
  /** Whether the pointer or the focus is on it, or its menu is open. */
  active: boolean;
  /** The menu that a right click has opened. */
  menu?: ContextMenu;
}

/** How the row of an unsent message learns which parts its view has. */
export const UnsentContext = createContext<
  | { frame: Ref<HTMLDivElement>; setHasActions: (has: boolean) => void }
  | undefined
>(undefined);

const [Provider, useFrame] = frameContext<MessageFrameState>("MessageFrame");

/** Returns the message of the nearest `MessageFrame`, for an app's own parts. */
export const useMessageFrame = useFrame;

/** The element around a message's parts. Give it the props of `MessageView`. It has the attributes `data-own`, `data-unsent` and `data-continued`. */
export function MessageFrame({
  className = "",
  children,
  ...props
}: MessageViewProps & FrameProps): ReactNode {
  const { message, unsent, continued, focused } = props;
  const strings = useStrings();
  // A toolbar in every row would be a fifth of the cost of a new message.
  const [hovered, setHovered] = useState(false);
  const [menu, menuHandlers] = useContextMenu();
  const own = message.from === useUser();
  const sender = useSender(message);
  const active = hovered || !!focused || !!menu;
  const row = useContext(UnsentContext);
  return (
    <div
      ref={unsent && row?.frame}
      className={`qr-message-frame ${className}`}
      data-own={own || undefined}
      data-unsent={!!unsent || undefined}
      data-continued={continued || undefined}
      role={message.from ? "group" : undefined}
      aria-label={own ? strings.you : sender || undefined}
      onMouseEnter={() => setHovered(true)}
      onMouseLeave={() => setHovered(false)}
      {...(!message.recalled && !unsent && menuHandlers)}
    >
      <Provider value={{ ...props, own, sender, active, menu }}>
        {children}
      </Provider>
    </div>
  );
}
