import { communityOf } from "@quorate/client";
import { useEffect, useMemo, useRef, useState, type ReactNode } from "react";
import { AlertHost } from "./alerts/host.js";
import { useConfig } from "./config.js";
import { ConversationView } from "./conversation-view.js";
import { useFindViews } from "./find/views.js";
import { Guard } from "./guard.js";
import { useChatHistory } from "./history.js";
import { useFeatures } from "./hooks/features.js";
import type { ChatProperties } from "./hooks/find/filtered-chats.js";
import { useStable } from "./hooks/resource.js";
import { Icon } from "./icon.js";
import { focusedElement } from "./layout.js";
import {
  NavigationContext,
  useNavigation,
  type MessageTarget,
  type Navigation,
} from "./navigation.js";
import { RequestBadge } from "./people/badges.js";
import { Profiles } from "./people/profiles.js";
import { Root, type ChatRootProps } from "./root.js";
import { SidebarViews, type SidebarView } from "./sidebar.js";

/** The props of `Chat`. */
export interface ChatProps extends Omit<ChatRootProps, "children"> {
  /** The id of the open conversation, or "" for none. Without this prop, the component keeps track of it. */
  conversation?: string;
  onConversationChange?: (conversation: string) => void;
  /** The code of an invite link that the user has opened. A dialog offers to join. */
  invite?: string;
  /** Lists only the chats with these properties, such as `{ status: "open" }`. The app setting `chats.properties` must name them. */
  properties?: ChatProperties;
  /** Shown above the chat list. */
  header?: ReactNode;
  /** Shown below the chat list. */
  footer?: ReactNode;
  /** The sidebar's tabs beside the chat list. With none, it has no tab bar. Default: all. */
  tabs?: readonly ("threads" | "mentions" | "contacts" | "settings")[];
}

/** A complete messenger that fills its parent. If that is narrow, it shows either the list or a conversation. */
export function Chat(props: ChatProps): ReactNode {
  const { backButton = true, header, footer } = props;
  // These may have the app's button to sign in again.
  const {
    whenSignedOut = (
      <>
        {header}
        {footer}
      </>
    ),
  } = props;
  return (
    <Root {...props} backButton={backButton} whenSignedOut={whenSignedOut}>
      <Layout {...props} />
    </Root>
  );
}

function Layout({
  conversation,
  onConversationChange,
  header,
  footer,
  tabs,
  invite,
  properties,
}: ChatProps): ReactNode {
  const { strings, Contacts, AccountSettings } = useConfig();
  // Each row of the contacts leads to a profile.
  const { profiles } = useFeatures();
  const [chosen, setChosen] = useState<{ id: string; at?: MessageTarget }>({
    id: "",
  });
  const open = conversation ?? chosen.id;
  const controlled = conversation !== undefined;
  const closable = !controlled || !!onConversationChange;
  const navigate = useChatHistory(closable ? open : "", controlled, () =>
    select(""),
  );
  const select = useStable((id: string, at?: MessageTarget): void => {
    const choose = () => setChosen({ id, at: at && { ...at } });
    if (id === open) return choose();
    navigate(() => {
      choose();
      onConversationChange?.(id);
    });
  });
  const outer = useNavigation();
  const navigation = useMemo<Navigation>(
    () => ({ ...outer, openChat: select }),
    [outer, select],
  );
  const sidebar = useRef<HTMLElement>(null);
  const previous = useRef(open);
  useEffect(() => {
    const left = previous.current;
    previous.current = open;
    if (open || !left) return;
    const all = (selector: string) => [
      ...sidebar.current!.querySelectorAll<HTMLElement>(selector),
    ];
    const rows = all("[data-conversation]").filter(
      ({ dataset }) => dataset.conversation === (communityOf(left) ?? left),
    );
    // A covered element does not take the focus.
    for (const element of [...rows, ...all(".qr-list")]) {
      element.focus({ preventScroll: true });
      if (element === focusedElement()) return;
    }
  }, [open]);
  const views: SidebarView[] = [
    ...useFindViews(communityOf(open) ?? open, select, properties),
    {
      key: "contacts",
      icon: "members",
      title: strings.contacts,
      badge: <RequestBadge />,
      content: <Contacts />,
    },
    {
      key: "settings",
      icon: "settings",
      title: strings.accountSettings,
      content: <AccountSettings />,
    },
  ];
  return (
    <NavigationContext.Provider value={navigation}>
      <AlertHost />
      <Profiles>
        <div className="qr-layout" data-open={open !== ""}>
          <nav ref={sidebar} className="qr-sidebar" aria-label={strings.chats}>
            <Guard>{header}</Guard>
            <SidebarViews
              views={views.filter(
                ({ key }, index) =>
                  index === 0 ||
                  ((profiles || key !== "contacts") &&
                    (!tabs || tabs.some((tab) => tab === key))),
              )}
            />
            <Guard>{footer}</Guard>
          </nav>
          {open ? (
            <Guard version={open}>
              <ConversationView
                conversation={open}
                at={chosen.id === open ? chosen.at : undefined}
                onBack={() => select("")}
                autoFocus
              />
            </Guard>
          ) : (
            <div className="qr-placeholder">
              <Icon name="chat" />
              <p>{strings.chooseChat}</p>
            </div>
          )}
        </div>
        {invite && <OpenedInvite key={invite} code={invite} />}
      </Profiles>
    </NavigationContext.Provider>
  );
}

function OpenedInvite({ code }: { code: string }): ReactNode {
  const { InvitePreview } = useConfig();
  const { openChat } = useNavigation();
  const [open, setOpen] = useState(true);
  return (
    open && (
      <InvitePreview
        code={code}
        onJoined={openChat}
        onClose={() => setOpen(false)}
      />
    )
  );
}
