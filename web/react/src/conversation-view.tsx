import { Kind } from "@quorate/client";
import { useCallback, useMemo, useRef, useState, type ReactNode } from "react";
import { RoomSlot } from "./calls/room-slot.js";
import { useConfig } from "./config.js";
import { TopicBarIfAny } from "./find/topic-gate.js";
import { Guard } from "./guard.js";
import { useFeatures } from "./hooks/features.js";
import { useClearUnreadMark } from "./hooks/find/unread-mark.js";
import { useRights } from "./hooks/people/rights.js";
import { useClient } from "./hooks/provider.js";
import { useRequest, useStable } from "./hooks/resource.js";
import { onEscape } from "./keyboard.js";
import { MessageList } from "./message-list/list.js";
import {
  NavigationContext,
  useNavigation,
  type MessageTarget,
  type Navigation,
  type SidePanel,
} from "./navigation.js";
import { useWasSeen } from "./on-screen.js";
import { Panel } from "./panel.js";
import { Search } from "./search.js";
import { Thread } from "./thread.js";

/** The props of `ConversationView`. */
export interface ConversationViewProps {
  conversation: string;
  /** A message to show, such as a search result. Each new object scrolls there again. */
  at?: MessageTarget;
  /** Called for Escape, for the back button of the narrow layout, and after the user has left. */
  onBack?: () => void;
  /** Focuses the composer, except on touch screens. */
  autoFocus?: boolean;
}

const threadKey = "thread ";

/** One conversation: header, messages and composer, and side panels such as a thread, the members or a search. */
export function ConversationView(props: ConversationViewProps): ReactNode {
  return <OpenConversation key={props.conversation} {...props} />;
}

function OpenConversation({
  conversation,
  at,
  onBack,
  autoFocus,
}: ConversationViewProps): ReactNode {
  const {
    strings,
    ConversationHeader,
    Members,
    ThreadNotice,
    Composer,
    PinnedBar,
  } = useConfig();
  const [panels, setPanels] = useState<readonly SidePanel[]>([]);
  const [target, setTarget] = useState<MessageTarget>();
  const [handled, setHandled] = useState<MessageTarget>();
  const shown = useReadable(conversation, target);
  const room = useRights(conversation).info?.kind === Kind.ROOM;
  const element = useRef<HTMLDivElement>(null);
  useClearUnreadMark(useWasSeen(element) ? conversation : "");
  const { profiles } = useFeatures(conversation);

  /** Keeps the lowest `kept` panels, and puts another on them. */
  const stack = (kept: number, panel?: SidePanel) =>
    setPanels((all) => {
      const below = all.slice(0, kept).filter(({ key }) => key !== panel?.key);
      return panel ? [...below, panel] : below;
    });
  const toggle = (panel: SidePanel) =>
    stack(0, panels.at(-1)?.key === panel.key ? undefined : panel);
  const threadPanel = (thread: string, reply?: string): SidePanel => ({
    key: threadKey + thread,
    title: strings.thread,
    content: (
      <Thread
        conversation={conversation}
        thread={thread}
        at={reply && reply !== thread ? { id: reply } : undefined}
      />
    ),
  });
  const show = ({ id, thread }: MessageTarget, kept = 0) => {
    setTarget({ id, thread });
    stack(kept, thread ? threadPanel(thread, id) : undefined);
  };
  if (at !== handled) {
    setHandled(at);
    if (at) show(at);
  }

  const outer = useNavigation();
  const showMessage = useStable((at: MessageTarget) => show(at));
  const openPanel = useStable((panel: SidePanel) => stack(0, panel));
  const openThread = useStable((id: string) => stack(0, threadPanel(id)));
  const leave = useStable(() => (onBack ? onBack() : stack(0)));
  const navigation = useMemo<Navigation>(
    () => ({
      ...outer,
      showMessage,
      openPanel,
      openProfile: profiles ? outer.openProfile : undefined,
    }),
    [outer, showMessage, openPanel, profiles],
  );
  const searchPanel: SidePanel = {
    key: "search",
    title: strings.searchChat,
    content: (
      <Search conversation={conversation} onSelect={(hit) => show(hit, 1)} />
    ),
  };
  const membersPanel: SidePanel = {
    key: "members",
    title: room ? strings.roomDetails : strings.members,
    content: <Members conversation={conversation} onLeft={leave} />,
  };
  return (
    <NavigationContext.Provider value={navigation}>
      <div
        ref={element}
        className="qr-conversation"
        onKeyDown={onEscape(
          panels.length > 0 ? () => stack(panels.length - 1) : onBack,
        )}
      >
        <div className="qr-column qr-main" data-panel={panels.length > 0}>
          <Guard>
            <ConversationHeader
              conversation={conversation}
              onBack={onBack}
              onSearch={() => toggle(searchPanel)}
              onMembers={() => toggle(membersPanel)}
            />
          </Guard>
          <Guard>
            <TopicBarIfAny conversation={conversation} />
          </Guard>
          <Guard>
            <PinnedBar conversation={conversation} />
          </Guard>
          <RoomSlot conversation={conversation} />
          <Guard>
            <ThreadNotice
              conversation={conversation}
              except={panels
                .find(({ key }) => key.startsWith(threadKey))
                ?.key.slice(threadKey.length)}
            />
          </Guard>
          <Guard>
            <MessageList
              conversation={conversation}
              at={shown}
              onOpenThread={openThread}
            />
          </Guard>
          <Guard>
            <Composer conversation={conversation} autoFocus={autoFocus} />
          </Guard>
        </div>
        {panels.map((panel, index) => (
          <Panel
            key={panel.key}
            panel={panel}
            covered={index < panels.length - 1}
            onOpen={(next) => stack(index + 1, next)}
            onShow={(at, hidesMessages) =>
              show(at, hidesMessages && !at.thread ? 0 : index + 1)
            }
            onClose={() => stack(index)}
          />
        ))}
      </div>
    </NavigationContext.Provider>
  );
}

/** Returns what the main list shows for a target. For a thread that is its root, unless the user cannot read it. */
function useReadable(
  conversation: string,
  target: MessageTarget | undefined,
): MessageTarget | undefined {
  const client = useClient();
  const { value } = useRequest(
    useCallback(
      (signal: AbortSignal) =>
        target?.thread
          ? client
              .call(
                "getMessages",
                { conversation, ids: [target.thread] },
                { signal },
              )
              .then(({ messages: [root] }) => root && { id: root.id })
          : undefined,
      [client, conversation, target],
    ),
  );
  return target?.thread ? value : target;
}
