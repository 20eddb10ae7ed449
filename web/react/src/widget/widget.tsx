import {
  useEffect,
  useRef,
  useState,
  useSyncExternalStore,
  type ReactNode,
} from "react";
import { variablesOf } from "../brand-style.js";
import { subscribeToNothing, useStable } from "../hooks/resource.js";
import { Icon } from "../icon.js";
import { textsOf } from "../locales/texts.js";
import { detectResets } from "../resets.js";
import type { ChatRootProps } from "../root.js";
import type { SupportChat } from "./chat.js";
import {
  loadSession,
  type SessionSource,
  type SupportSession,
} from "./session.js";
import { WidgetWindow } from "./window.js";

/** The props of `SupportWidget`. By default, `features` has only files, emoji, copying and ticks. */
export interface SupportWidgetProps extends Omit<ChatRootProps, "children"> {
  /** It is asked when the widget is first opened, on each page load after that, and whenever a new token is needed. */
  session: SessionSource;
  /** Names the launcher and the window. Default: "Support". */
  title?: string;
  /** A line above the messages, such as your opening hours. */
  greeting?: string;
  /** The language of texts and dates. Default: the browser's. */
  locale?: string;
  /** Without this prop, the widget keeps track of it. */
  open?: boolean;
  onOpenChange?: (open: boolean) => void;
  /** Called when the session cannot be loaded, or an action or background work fails. Default: `console.error`. */
  onError?: (error: Error) => void;
}

/**
 * A launcher with an unread count, and the visitor's support chat. It needs no `QuorateProvider`.
 *
 * Until a browser has opened it once, it loads neither the client nor the chat, and asks for no session. So
 * people who only read the page create no users and hold no connections. This file must import neither statically.
 */
export function SupportWidget(props: SupportWidgetProps): ReactNode {
  // A server knows neither the language nor whether the visitor has been here.
  const inBrowser = useSyncExternalStore(
    subscribeToNothing,
    () => true,
    () => false,
  );
  return inBrowser && <Widget {...props} />;
}

function Widget({
  session: source,
  title: givenTitle,
  open: controlled,
  onOpenChange,
  onError = console.error,
  className = "",
  ...props
}: SupportWidgetProps): ReactNode {
  const { strings, language } = textsOf(
    props.locale ?? navigator.language,
    props.strings,
  );
  const title = givenTitle ?? strings.support;
  const [chosen, setChosen] = useState(false);
  const open = controlled ?? chosen;
  const setOpen = (next: boolean) => {
    setChosen(next);
    onOpenChange?.(next);
  };
  const [unread, setUnread] = useState(0);
  const label = unread > 0 ? `${title}, ${strings.unread(unread)}` : title;
  const launcher = useRef<HTMLButtonElement>(null);
  const { loaded, failed, retry } = useChatLoader(source, open, onError);
  return (
    <div
      ref={detectResets}
      className={`qr-root qr-widget ${className}`}
      data-theme={props.theme}
      dir={props.dir}
      lang={language}
      style={props.brand && variablesOf(props.brand)}
    >
      <button
        ref={launcher}
        type="button"
        className="qr-launcher"
        aria-label={label}
        aria-haspopup="dialog"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <Icon name={open ? "down" : "chat"} />
        {unread > 0 && (
          <span className="qr-launcher-count">
            {unread > 99 ? "99+" : unread}
          </span>
        )}
      </button>
      <span className="qr-widget-status" role="status">
        {!open && unread > 0 && label}
      </span>
      <WidgetWindow
        open={open}
        title={title}
        closeLabel={strings.close}
        launcher={launcher}
        onClose={() => setOpen(false)}
      >
        {loaded ? (
          <loaded.Chat
            {...props}
            source={source}
            first={loaded.session}
            open={open}
            onUnread={setUnread}
            onError={onError}
          />
        ) : failed ? (
          <div className="qr-failure" role="alert">
            <span>{strings.cannotLoad}</span>
            <button type="button" className="qr-button" onClick={retry}>
              {strings.retry}
            </button>
          </div>
        ) : (
          <p className="qr-widget-greeting">{strings.loading}</p>
        )}
      </WidgetWindow>
    </div>
  );
}

const usedKey = "quorate support widget used";

function wasUsed(): boolean {
  try {
    return localStorage.getItem(usedKey) !== null;
  } catch {
    return false;
  }
}

function rememberUse(): void {
  try {
    localStorage.setItem(usedKey, "1");
  } catch {
    // The browser blocks storage. On the next page, the count then waits until the widget is opened.
  }
}

/** Loads the chat's code and a session: at once for a returning visitor, and otherwise when the widget opens. Each opening retries a failure. */
function useChatLoader(
  source: SessionSource,
  open: boolean,
  onError: (error: Error) => void,
) {
  const [loaded, setLoaded] = useState<{
    Chat: typeof SupportChat;
    session: SupportSession;
  }>();
  const [failed, setFailed] = useState(false);
  // Two first requests would create two visitors.
  const asked = useRef(false);
  const load = useStable(() => {
    if (asked.current) return;
    asked.current = true;
    setFailed(false);
    Promise.all([import("./chat.js"), loadSession(source)]).then(
      ([{ SupportChat: Chat }, session]) => {
        rememberUse();
        setLoaded({ Chat, session });
      },
      (error: Error) => {
        asked.current = false;
        setFailed(true);
        onError(error);
      },
    );
  });
  useEffect(() => {
    if (wasUsed()) load();
  }, [load]);
  useEffect(() => {
    if (open) load();
  }, [open, load]);
  return { loaded, failed, retry: load };
}
