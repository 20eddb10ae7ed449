import { useEffect, useRef, useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { IconButton } from "./icon.js";
import { onEscape } from "./keyboard.js";
import { Members } from "./members.js";
import { MessageList } from "./message-list/list.js";
import { Search } from "./search.js";
import { Thread } from "./thread.js";

type Target = { id: string; thread?: string };

/** The props of `ConversationView`. */
export interface ConversationViewProps {
  conversation: string;
  /** A message to show, such as a search result. Each new object scrolls there again. */
  at?: Target;
  /** Called for Escape, for the back button of the narrow layout, and after the user has left. */
  onBack?: () => void;
  /** Focuses the composer, except on touch screens. */
  autoFocus?: boolean;
}

type PanelState =
  | { kind: "members" | "searchChat" }
  | { kind: "thread"; thread: string; at?: Target };

/** One conversation: header, messages and composer, and a side panel for a thread, the members or a search. */
export function ConversationView(props: ConversationViewProps): ReactNode {
  return <OpenConversation key={props.conversation} {...props} />;
}

function OpenConversation({
  conversation,
  at,
  onBack,
  autoFocus,
}: ConversationViewProps): ReactNode {
  const { strings, ConversationHeader, Composer } = useConfig();
  const [panel, setPanel] = useState<PanelState>();
  const [target, setTarget] = useState<Target>();
  const [handled, setHandled] = useState<Target>();
  const show = ({ id, thread }: Target) => {
    setTarget({ id: thread || id });
    setPanel(thread ? { kind: "thread", thread, at: { id } } : undefined);
  };
  if (at !== handled) {
    setHandled(at);
    if (at) show(at);
  }
  const toggle = (kind: "members" | "searchChat") =>
    setPanel(panel?.kind === kind ? undefined : { kind });
  const close = () => setPanel(undefined);
  return (
    <div
      className="qr-conversation"
      onKeyDown={onEscape(panel ? close : onBack)}
    >
      <div className="qr-column qr-main" data-panel={!!panel}>
        <ConversationHeader
          conversation={conversation}
          onBack={onBack}
          onSearch={() => toggle("searchChat")}
          onMembers={() => toggle("members")}
        />
        <MessageList
          conversation={conversation}
          at={target}
          onOpenThread={(thread) => setPanel({ kind: "thread", thread })}
        />
        <Composer conversation={conversation} autoFocus={autoFocus} />
      </div>
      {panel && (
        <Panel
          key={panel.kind === "thread" ? panel.thread : panel.kind}
          title={strings[panel.kind]}
          onClose={close}
        >
          {panel.kind === "thread" && (
            <Thread
              conversation={conversation}
              thread={panel.thread}
              at={panel.at}
            />
          )}
          {panel.kind === "members" && (
            <Members conversation={conversation} onLeft={onBack ?? close} />
          )}
          {panel.kind === "searchChat" && (
            <Search conversation={conversation} onSelect={show} />
          )}
        </Panel>
      )}
    </div>
  );
}

function Panel({
  title,
  onClose,
  children,
}: {
  title: string;
  onClose: () => void;
  children: ReactNode;
}): ReactNode {
  const { strings } = useConfig();
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    const panel = ref.current!;
    const opener = document.activeElement as HTMLElement | null;
    (
      panel.querySelector<HTMLElement>("textarea, [type=search]") ?? panel
    ).focus();
    return () => {
      if (
        document.activeElement === document.body ||
        panel.contains(document.activeElement)
      )
        opener?.focus({ preventScroll: true });
    };
  }, []);
  return (
    <section ref={ref} className="qr-panel" aria-label={title} tabIndex={-1}>
      <div className="qr-header">
        <h2 className="qr-row-body">{title}</h2>
        <IconButton icon="close" label={strings.close} onClick={onClose} />
      </div>
      {children}
    </section>
  );
}
