// The ways in which an app can set up `Chat`, for the tests of navigation and of failing components.
import {
  Chat,
  ChatRoot,
  ConversationView,
  type ChatProps,
  type Components,
} from "@quorate/react";
import {
  useEffect,
  useMemo,
  useRef,
  useState,
  useSyncExternalStore,
  type ReactNode,
} from "react";

/** How the page sets up `Chat`. */
export interface Setup {
  /** Who knows the open chat: `Chat`, the app's state, or a router. */
  owner: "kit" | "state" | "hash" | "router";
  backButton?: boolean;
  tabs?: ChatProps["tabs"];
  footer?: string;
  /** Shows only this conversation, in a `ChatRoot`. */
  widget?: string;
  /** These components throw. */
  broken?: (keyof Components)[];
}

type Route = Pick<ChatProps, "conversation" | "onConversationChange">;

const chatInHash = () => decodeURIComponent(location.hash.slice(1));

function onHashChange(listener: () => void): () => void {
  addEventListener("hashchange", listener);
  return () => removeEventListener("hashchange", listener);
}

/** Like the demo's. */
function useHashRouter(): Route {
  return {
    conversation: useSyncExternalStore(onHashChange, chatInHash),
    onConversationChange: (id) => (location.hash = id),
  };
}

/** Like that of Next.js: it navigates after a request, which a traversal cancels, and needs its state in each entry. */
function usePushRouter(enabled: boolean): Route {
  const [conversation, setConversation] = useState(chatInHash);
  const pending = useRef<ReturnType<typeof setTimeout>>(undefined);
  useEffect(() => {
    if (!enabled) return;
    const restore = ({ state }: PopStateEvent) => {
      if (!(state as { router?: true } | null)?.router)
        console.error("the router would reload the page");
      clearTimeout(pending.current);
      setConversation(chatInHash());
    };
    history.replaceState({ ...history.state, router: true }, "");
    addEventListener("popstate", restore);
    return () => removeEventListener("popstate", restore);
  }, [enabled]);
  return {
    conversation,
    onConversationChange(id) {
      clearTimeout(pending.current);
      pending.current = setTimeout(() => {
        history.pushState({ router: true }, "", `#${id}`);
        setConversation(id);
      }, 100);
    },
  };
}

function Broken(): ReactNode {
  throw new Error("broken on purpose");
}

export function ChatWithSetup({
  owner,
  broken,
  widget,
  ...props
}: Setup): ReactNode {
  const [conversation, onConversationChange] = useState("");
  const routes = {
    kit: {},
    state: { conversation, onConversationChange },
    hash: useHashRouter(),
    router: usePushRouter(owner === "router"),
  };
  const components = useMemo(
    () => Object.fromEntries(broken?.map((name) => [name, Broken]) ?? []),
    [broken],
  );
  if (widget)
    return (
      <ChatRoot>
        <div data-conversation={widget} />
        <ConversationView conversation={widget} />
      </ChatRoot>
    );
  return <Chat {...routes[owner]} {...props} components={components} />;
}
