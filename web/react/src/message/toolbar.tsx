import { useRef, useState, type ReactNode } from "react";
import { ActionItems } from "../action-items.js";
import { useConfig } from "../config.js";
import { Confirm, Dialog, Menu, MenuItem } from "../dialog.js";
import { useAppActions } from "../headless/app-actions.js";
import { summaryOf } from "../headless/content.js";
import { useMessageMenu, type MessageMenuItem } from "../headless/menu.js";
import { useAllowedActions } from "../hooks/actions/allowed.js";
import { sourceOf, useMessageActions } from "../hooks/index.js";
import { useSession } from "../hooks/provider.js";
import { IconButton, type IconName } from "../icon.js";
import type { MessageViewProps } from "../props.js";
import { useMessageFrame, type MessageFrameState } from "./frame.js";

type DialogName =
  "emoji" | "forward" | "reactors" | "readers" | "report" | "remove" | "hide";

/** The actions on a message that the user may take, with the app's `actions.message`. Its children are further buttons. It shows while the message is hovered or focused. */
export function MessageToolbar({
  children,
}: {
  children?: ReactNode;
}): ReactNode {
  const frame = useMessageFrame();
  const { active, unsent, message } = frame;
  return (
    active &&
    !unsent &&
    !message.recalled && <Toolbar {...frame}>{children}</Toolbar>
  );
}

const icons: Record<MessageMenuItem["name"], IconName> = {
  thread: "chat",
  copy: "copy",
  forward: "forward",
  select: "select",
  pin: "pin",
  unpin: "unpin",
  edit: "edit",
  reactors: "react",
  readers: "checks",
  report: "flag",
  recall: "recall",
  remove: "recall",
  hide: "trash",
};

/** Only the buttons of the focused message are tab stops. */
function Toolbar({
  menu,
  children,
  ...props
}: MessageFrameState & { children?: ReactNode }): ReactNode {
  const { conversation, message, focused, direct, onOpenThread, onSelect } =
    props;
  const kit = useConfig();
  const { strings, reactions } = kit;
  const { report } = useSession();
  const actions = useMessageActions(conversation, message);
  const may = useAllowedActions(conversation, message);
  const added = useAppActions(conversation, message);
  const toolbar = useRef<HTMLDivElement>(null);
  const [dialog, setDialog] = useState<DialogName>();
  const tabIndex = focused ? 0 : -1;
  /** What each entry does or opens. One that this page cannot do is left out. */
  const handlers: Record<
    MessageMenuItem["name"],
    DialogName | (() => void) | undefined
  > = {
    thread: onOpenThread && (() => onOpenThread(message.id)),
    // The text of a typed message is hidden, so its sender could have put anything there.
    copy:
      navigator.clipboard &&
      (() =>
        void navigator.clipboard
          .writeText(summaryOf(message, kit) || sourceOf(message)!)
          .catch(report)),
    select: onSelect && (() => onSelect(message)),
    pin: actions.togglePin,
    unpin: actions.togglePin,
    edit: actions.edit,
    recall: actions.recall,
    forward: "forward",
    reactors: "reactors",
    readers: "readers",
    report: "report",
    remove: "remove",
    hide: "hide",
  };
  const entries = useMessageMenu(conversation, message, direct).filter(
    ({ name }) => handlers[name],
  );
  const hasMenu = entries.length + added.length > 0;
  if (!(hasMenu || may.react || may.reply || children)) return null;
  const item = ({ name, ...entry }: MessageMenuItem) => {
    const handler = handlers[name]!;
    return (
      <MenuItem
        key={name}
        {...entry}
        icon={icons[name]}
        onClick={
          typeof handler === "string" ? () => setDialog(handler) : handler
        }
      />
    );
  };
  const quickReactions = (
    <>
      {reactions.map((emoji) => (
        <button
          key={emoji}
          type="button"
          onClick={() => actions.toggleReaction(emoji)}
        >
          {emoji}
        </button>
      ))}
      <IconButton
        icon="down"
        label={strings.moreReactions}
        onClick={() => setDialog("emoji")}
      />
    </>
  );
  const items = (
    <>
      {entries.filter(({ danger }) => !danger).map(item)}
      <ActionItems actions={added} />
      {entries.filter(({ danger }) => danger).map(item)}
    </>
  );
  return (
    <div ref={toolbar} className="qr-toolbar">
      {may.react && (
        <Menu
          icon="react"
          label={strings.react}
          className="qr-emoji-picker qr-quick-reactions"
          tabIndex={tabIndex}
        >
          {quickReactions}
        </Menu>
      )}
      {may.reply && (
        <IconButton
          icon="reply"
          label={strings.reply}
          tabIndex={tabIndex}
          onClick={actions.reply}
        />
      )}
      {children}
      {hasMenu && (
        <Menu icon="more" label={strings.moreActions} tabIndex={tabIndex}>
          {items}
        </Menu>
      )}
      {menu && (
        <Dialog label={strings.moreActions} {...menu}>
          {may.react && (
            <div className="qr-menu-reactions">{quickReactions}</div>
          )}
          {may.reply && (
            <MenuItem
              icon="reply"
              label={strings.reply}
              onClick={actions.reply}
            />
          )}
          {items}
        </Dialog>
      )}
      {dialog && (
        <ToolbarDialog
          {...props}
          name={dialog}
          anchor={toolbar.current!}
          onClose={() => setDialog(undefined)}
        />
      )}
    </div>
  );
}

function ToolbarDialog({
  conversation,
  message,
  receipt,
  name,
  anchor,
  onClose,
}: MessageViewProps & {
  name: DialogName;
  anchor: HTMLElement;
  onClose: () => void;
}): ReactNode {
  const { strings, ...parts } = useConfig();
  const { toggleReaction, recall, hide } = useMessageActions(
    conversation,
    message,
  );
  const common = { conversation, onClose };
  switch (name) {
    case "emoji":
      return (
        <parts.EmojiPicker
          anchor={anchor}
          onPick={toggleReaction}
          onClose={onClose}
        />
      );
    case "forward":
      return <parts.ForwardDialog {...common} messages={[message]} />;
    case "reactors":
      return <parts.ReactorList {...common} message={message} />;
    case "readers":
      return (
        <parts.ReaderList {...common} message={message} receipt={receipt} />
      );
    case "report":
      return (
        <parts.ReportDialog
          target={{ conversation, id: message.id }}
          onClose={onClose}
        />
      );
    case "remove":
      return (
        <Confirm
          action={strings.removeMessage}
          question={strings.confirmRemoveMessage}
          onConfirm={recall}
          onClose={onClose}
        />
      );
    case "hide":
      return (
        <Confirm
          action={strings.deleteForMe}
          question={strings.confirmDelete}
          onConfirm={hide}
          onClose={onClose}
        />
      );
  }
}
