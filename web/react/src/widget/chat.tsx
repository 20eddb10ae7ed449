import { IndexedDBStore } from "@quorate/client";
import {
  createContext,
  useContext,
  useEffect,
  useMemo,
  useRef,
  useState,
  type ReactNode,
} from "react";
import type { NoticesProps } from "../actions/props.js";
import { useConfig, useStrings } from "../config.js";
import { ConversationView } from "../conversation-view.js";
import { dayOf } from "../formats.js";
import { useSubtitle } from "../headless/chats.js";
import { useChat } from "../hooks/chats.js";
import { QuorateProvider } from "../hooks/provider.js";
import { Divider } from "../message-list/divider.js";
import type { ConversationHeaderProps } from "../props.js";
import { ChatRoot } from "../root.js";
import {
  loadSession,
  type SessionSource,
  type SupportSession,
} from "./session.js";
import type { SupportWidgetProps } from "./widget.js";

const basics = {
  default: false,
  files: true,
  emoji: true,
  copy: true,
  ticks: true,
  receipts: true,
};

const GreetingContext = createContext<string | undefined>(undefined);

/** The widget's connection, and while it is open, the conversation. A closed widget has no messages that could count as read. */
export function SupportChat({
  source,
  first,
  open,
  onUnread,
  onError,
  locale,
  greeting,
  features = basics,
  components: given,
  ...root
}: Omit<SupportWidgetProps, "session"> & {
  source: SessionSource;
  first: SupportSession;
  onUnread: (count: number) => void;
}): ReactNode {
  const [{ servers, app, user, conversation }, setSession] = useState(first);
  const unused = useRef<SupportSession | undefined>(first);
  async function token(): Promise<string> {
    const session = unused.current ?? (await loadSession(source));
    unused.current = undefined;
    setSession(session);
    if (session.user === user) return session.token;
    // The visitor has signed in, or lost their cookie. The provider replaces this client, and the next one takes the token.
    unused.current = session;
    throw new Error("the support session has another user");
  }
  const store = useMemo(
    () =>
      globalThis.indexedDB
        ? new IndexedDBStore(`support ${app} ${user}`)
        : undefined,
    [app, user],
  );
  const components = useMemo(
    () => ({ ConversationHeader: Greeting, Notices: DateOnly, ...given }),
    [given],
  );
  return (
    <QuorateProvider
      user={user}
      options={{ servers, app, token }}
      store={store}
      locale={locale}
      onError={onError}
    >
      <UnreadCount conversation={conversation} onChange={onUnread} />
      {open && (
        <GreetingContext.Provider value={greeting}>
          <ChatRoot {...root} features={features} components={components}>
            <ConversationView conversation={conversation} autoFocus />
          </ChatRoot>
        </GreetingContext.Provider>
      )}
    </QuorateProvider>
  );
}

function UnreadCount({
  conversation,
  onChange,
}: {
  conversation: string;
  onChange: (count: number) => void;
}): ReactNode {
  const count = Number(useChat(conversation)?.unread ?? 0);
  useEffect(() => onChange(count), [count, onChange]);
  return null;
}

/** Takes the place of the conversation's header, whose title is meant for the agents. It also shows who is typing. */
function Greeting({ conversation }: ConversationHeaderProps): ReactNode {
  const { supportGreeting } = useStrings();
  const greeting = useContext(GreetingContext) ?? supportGreeting;
  const status = useSubtitle(conversation);
  return (
    <p className="qr-widget-greeting" dir="auto">
      {status || greeting}
    </p>
  );
}

/** A visitor does not see agents join and leave. The next message relies on the notices for its date. */
function DateOnly({ notices, previousMillis }: NoticesProps): ReactNode {
  const { formats } = useConfig();
  const { millis } = notices.at(-1)!;
  const newDay =
    previousMillis === undefined || dayOf(previousMillis) !== dayOf(millis);
  return newDay && <Divider text={formats.day(millis)} />;
}
