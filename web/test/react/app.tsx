// The page that the kit's tests drive.
import { IndexedDBStore, toPlain, type Options } from "@quorate/client";
import {
  Attachment,
  Chat,
  ChatRoot,
  MessageList,
  QuorateProvider,
  type AttachmentProps,
} from "@quorate/react";
import React, { StrictMode, useState } from "react";
import { createRoot } from "react-dom/client";
import { CustomChat, type Custom } from "./custom-app.js";
import { ChatWithSetup, type Setup } from "./find-app.js";

/** What the page shows. */
export interface View {
  user: string;
  options: Options;
  conversation: string;
  locale?: string;
  dir?: "rtl";
  calls?: boolean;
  /** Shows `Chat` as this says, and ignores `conversation`. */
  setup?: Setup;
  /** Shows `Chat` with the changes of an app. */
  custom?: Custom;
  previews?: boolean;
  /** Shows only a message list, with this page size. */
  pageSize?: number;
  /** The name of the store, or "" for none. Default: the user. */
  database?: string;
}

declare global {
  interface Window {
    show(view: View): void;
    /** Cuts or restores the connection. It holds across a reload. */
    setOffline(offline: boolean): void;
    openSockets(): number;
    /** Counts the unsent messages that a reload would find. */
    countUnsent(user: string): Promise<number>;
    countActions(user: string): Promise<number>;
    /** Returns the stored drafts, edits and preferences as JSON. */
    readKitRecords(user: string): Promise<string>;
    clearStore(user: string): Promise<void>;
  }
}

// React's development build takes a stack trace for each element, until this counter reaches a limit.
// No warning depends on those traces, and they are half the cost of rendering.
Object.defineProperty(
  Reflect.get(
    React,
    "__CLIENT_INTERNALS_DO_NOT_USE_OR_WARN_USERS_THEY_CANNOT_UPGRADE",
  ),
  "recentlyCreatedOwnerStacks",
  { get: () => Infinity, set() {} },
);

const sockets: WebSocket[] = [];

class SwitchedSocket extends WebSocket {
  constructor(url: string, protocol: string) {
    if (sessionStorage.offline === "true")
      throw new Error("the network is down");
    super(url, protocol);
    sockets.push(this);
  }
}

const components = {
  Attachment(props: AttachmentProps) {
    const { what } = props.element;
    if (what.case !== "custom" || what.value.type !== "order")
      return <Attachment {...props} />;
    return (
      <p className="order">
        Order {(JSON.parse(what.value.data) as { id: number }).id}
      </p>
    );
  },
};

const linkPreview = (url: string) =>
  Promise.resolve({
    title: `About ${url}`,
    description:
      "How to brew it, how long to steep it, and what to eat with it.",
    image: `${location.origin}/preview.png`,
  });

function App({
  user,
  options,
  locale,
  dir,
  calls,
  setup,
  custom,
  previews,
  pageSize,
  database = user,
  conversation: first,
}: View) {
  const [store] = useState(() =>
    database ? new IndexedDBStore(database) : undefined,
  );
  const [conversation, setConversation] = useState(first);
  return (
    <QuorateProvider
      user={user}
      options={{ ...options, WebSocket: SwitchedSocket }}
      store={store}
      locale={locale}
    >
      {custom ? (
        <CustomChat {...custom} conversation={conversation} />
      ) : setup ? (
        <ChatWithSetup {...setup} />
      ) : pageSize ? (
        <ChatRoot>
          <MessageList conversation={conversation} pageSize={pageSize} />
        </ChatRoot>
      ) : (
        <Chat
          conversation={conversation}
          onConversationChange={setConversation}
          dir={dir}
          linkPreview={previews ? linkPreview : undefined}
          calls={calls}
          alerts
          components={components}
        />
      )}
    </QuorateProvider>
  );
}

const root = createRoot(document.querySelector("main")!, {
  onCaughtError() {},
});
window.show = (view) =>
  root.render(
    <StrictMode>
      <App key={view.user} {...view} />
    </StrictMode>,
  );
window.openSockets = () =>
  sockets.filter((one) => one.readyState === WebSocket.OPEN).length;
window.countUnsent = async (user) =>
  (await new IndexedDBStore(user).all("unsent")).length;
window.countActions = async (user) =>
  (await new IndexedDBStore(user).all("chats")).flatMap(
    ({ actions }) => actions ?? [],
  ).length;
window.readKitRecords = async (user) =>
  JSON.stringify(
    toPlain(
      (await new IndexedDBStore(user).all("chats")).map(({ kit }) => kit),
    ),
  );
window.clearStore = (user) => new IndexedDBStore(user).clear();
window.setOffline = (offline) => {
  sessionStorage.offline = offline;
  if (offline) for (const socket of sockets) socket.close();
};
