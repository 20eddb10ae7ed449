// An app that restyles the kit, adds a message type, and builds its own rows from the parts.
import {
  Chat,
  ChatRowBadges,
  ChatRowFrame,
  ChatRowPreview,
  ChatRowTitle,
  Composer,
  ComposerFrame,
  ComposerInput,
  ComposerSend,
  ConversationHeader,
  HeaderFrame,
  HeaderMenu,
  HeaderTitle,
  IconButton,
  MessageAvatar,
  MessageBody,
  MessageContent,
  MessageFrame,
  MessageQuote,
  MessageReactions,
  MessageSender,
  MessageThreadChip,
  MessageTicks,
  MessageTime,
  MessageToolbar,
  MessageUnsentActions,
  MessageView,
  defineMessageType,
  type AppActions,
  type Brand,
  type Components,
  type FeatureSwitches,
} from "@quorate/react";
import { use, type ReactNode } from "react";
import { SupportWidget } from "../../react/src/widget/index.js";

/** How the page adapts `Chat`. */
export interface Custom {
  brand?: Brand;
  features?: FeatureSwitches;
  components?: keyof typeof components;
  withActions?: boolean;
  /** Adds a support widget, which gets no session. */
  withWidget?: boolean;
  /** The markup of an order's view. Default: its number. */
  orderHtml?: string;
}

let orderHtml: string | undefined;

/** The orders on which a part of the app fails. */
const faulty = { summary: -1, view: -2, loading: -3, actions: -4 };
const never = new Promise<never>(() => {});

const order = defineMessageType({
  type: "order",
  parse(value) {
    const { id } = value as { id: unknown };
    if (typeof id !== "number") throw new Error("no id");
    return { id };
  },
  summary({ id }) {
    if (id === faulty.summary) throw new Error("no summary");
    return `Order ${id} of tea`;
  },
  View({ data }) {
    if (data.id === faulty.view) throw new Error("no view");
    if (data.id === faulty.loading) use(never);
    return orderHtml ? (
      <div className="order" dangerouslySetInnerHTML={{ __html: orderHtml }} />
    ) : (
      <p className="order">No. {data.id}</p>
    );
  },
});
const messageTypes = [order];

const actions: AppActions = {
  composer: ({ send }) => [
    {
      label: "Send order",
      icon: "📦",
      run: () => send(order.draft({ id: 4711 })),
    },
  ],
  message: ({ message, send }) => {
    const data = order.dataOf(message);
    if (data?.id === faulty.actions) throw new Error("No actions");
    return [
      data && {
        label: "Order again",
        run: () => send(order.draft({ id: data.id + 1 })),
      },
    ];
  },
  chat: () => [
    {
      label: "Close ticket",
      run: () => Promise.reject(new Error("No ticket")),
    },
  ],
};

const components = {
  flat: {
    MessageView: (props) => (
      <MessageFrame {...props} className="flat">
        <MessageAvatar />
        <MessageSender /> <MessageTime /> <MessageTicks />
        <MessageQuote />
        <MessageBody />
        <div className="qr-chips">
          <MessageReactions />
          <MessageThreadChip />
        </div>
        <MessageUnsentActions />
        <MessageToolbar>
          <IconButton icon="flag" label="Star" />
        </MessageToolbar>
      </MessageFrame>
    ),
    ChatRow: (props) => (
      <ChatRowFrame {...props} className="slim">
        <ChatRowTitle />
        <ChatRowPreview />
        <ChatRowBadges />
      </ChatRowFrame>
    ),
    ConversationHeader: (props) => (
      <HeaderFrame {...props}>
        <HeaderTitle />
        <HeaderMenu />
      </HeaderFrame>
    ),
    Composer: (props) => (
      <ComposerFrame {...props}>
        <ComposerInput placeholder="Ask us" />
        <ComposerSend />
      </ComposerFrame>
    ),
  },
  buttons: {
    ConversationHeader: (props) => (
      <ConversationHeader {...props}>
        <IconButton icon="flag" label="Listing" />
      </ConversationHeader>
    ),
    Composer: (props) => (
      <Composer {...props}>
        <IconButton icon="flag" label="Offer" />
      </Composer>
    ),
  },
  // As an app for 0.5.0 has it, which knows nothing of unsent messages.
  released: {
    MessageView: ({ conversation, message }) => (
      <div className="old">
        <MessageContent conversation={conversation} message={message} />
      </div>
    ),
  },
  releasedWrapper: {
    MessageView: ({ conversation, message }) => (
      <div className="old">
        <MessageView conversation={conversation} message={message} />
      </div>
    ),
  },
  releasedStrict: {
    MessageView({ conversation, message }) {
      if (!message.id) throw new Error("no id");
      return (
        <div className="old">
          <MessageContent conversation={conversation} message={message} />
        </div>
      );
    },
  },
  withoutActions: {
    MessageView: (props) => (
      <MessageFrame {...props} className="flat">
        <MessageBody />
      </MessageFrame>
    ),
  },
} satisfies Record<string, Partial<Components>>;

export function CustomChat({
  conversation,
  ...custom
}: Custom & { conversation: string }): ReactNode {
  ({ orderHtml } = custom);
  return (
    <>
      <Chat
        alerts
        conversation={conversation}
        brand={custom.brand}
        features={custom.features}
        messageTypes={messageTypes}
        actions={custom.withActions ? actions : undefined}
        components={custom.components && components[custom.components]}
      />
      {custom.withWidget && <SupportWidget session={() => never} />}
    </>
  );
}
