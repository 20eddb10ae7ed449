import type { Message } from "@quorate/client";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { ChatList } from "./chat-list.js";
import { useConfig } from "./config.js";
import { ConversationView } from "./conversation-view.js";
import { Icon } from "./icon.js";
import { ChatRoot, type ChatRootProps } from "./root.js";
import { Search } from "./search.js";

/** The props of `Chat`. */
export interface ChatProps extends Omit<ChatRootProps, "children"> {
  /** The id of the open conversation, or "" for none. Without this prop, the component keeps track of it. */
  conversation?: string;
  onConversationChange?: (conversation: string) => void;
  /** Shown above the chat list. */
  header?: ReactNode;
  /** Shown below the chat list. */
  footer?: ReactNode;
}

/** A complete messenger that fills its parent. If that is narrow, it shows either the list or a conversation. */
export function Chat(props: ChatProps): ReactNode {
  return (
    <ChatRoot {...props}>
      <Layout {...props} />
    </ChatRoot>
  );
}

function Layout({
  conversation,
  onConversationChange,
  header,
  footer,
}: ChatProps): ReactNode {
  const { strings, NewChat } = useConfig();
  const [chosen, setChosen] = useState<{ id: string; at?: Message }>({
    id: "",
  });
  const open = conversation ?? chosen.id;
  const select = (id: string, at?: Message) => {
    setChosen({ id, at });
    onConversationChange?.(id);
  };
  const sidebar = useRef<HTMLElement>(null);
  const previous = useRef(open);
  useEffect(() => {
    const left = previous.current;
    previous.current = open;
    if (open || !left) return;
    const find = (selector: string) =>
      sidebar.current?.querySelector<HTMLElement>(selector);
    (
      find(`[data-conversation="${CSS.escape(left)}"]`) ?? find(".qr-list")
    )?.focus();
  }, [open]);
  return (
    <div className="qr-layout" data-open={open !== ""}>
      <nav ref={sidebar} className="qr-sidebar" aria-label={strings.chats}>
        {header}
        <div className="qr-sidebar-header">
          <h2>{strings.chats}</h2>
          <NewChat onCreated={select} />
        </div>
        <Search
          onSelect={(message) => select(message.conversation, { ...message })}
        >
          <ChatList selected={open} onSelect={select} />
        </Search>
        {footer}
      </nav>
      {open ? (
        <ConversationView
          conversation={open}
          at={chosen.id === open ? chosen.at : undefined}
          onBack={() => select("")}
          autoFocus
        />
      ) : (
        <div className="qr-placeholder">
          <Icon name="chat" />
          <p>{strings.chooseChat}</p>
        </div>
      )}
    </div>
  );
}
