import { useRef, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Confirm, Dialog, Menu, MenuItem } from "../dialog.js";
import { useAllowedActions } from "../hooks/actions/allowed.js";
import { sourceOf, useMessageActions } from "../hooks/index.js";
import { useSession } from "../hooks/provider.js";
import { IconButton, type IconName } from "../icon.js";
import type { MessageViewProps } from "../props.js";
import type { ContextMenu } from "./context-menu.js";

type DialogName =
  "emoji" | "forward" | "reactors" | "readers" | "report" | "remove" | "hide";

/** The actions on a message that the user may take. Only those of the focused message are tab stops. */
export function Toolbar({
  menu,
  ...props
}: MessageViewProps & { menu?: ContextMenu }): ReactNode {
  const { conversation, message, focused, direct, onOpenThread, onSelect } =
    props;
  const { strings, reactions } = useConfig();
  const { user, report } = useSession();
  const actions = useMessageActions(conversation, message);
  const may = useAllowedActions(conversation, message);
  const toolbar = useRef<HTMLDivElement>(null);
  const [dialog, setDialog] = useState<DialogName>();
  const tabIndex = focused ? 0 : -1;
  const own = message.from === user;
  const text = !message.poll && !message.call && sourceOf(message);
  const item = (
    icon: IconName,
    label: string,
    action: DialogName | (() => void),
    danger?: boolean,
  ) => (
    <MenuItem
      icon={icon}
      label={label}
      danger={danger}
      onClick={typeof action === "string" ? () => setDialog(action) : action}
    />
  );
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
      {onOpenThread &&
        may.replyInThread &&
        item("chat", strings.replyInThread, () => onOpenThread(message.id))}
      {text &&
        navigator.clipboard &&
        item("copy", strings.copy, () => {
          navigator.clipboard.writeText(text).catch(report);
        })}
      {may.forward && item("forward", strings.forward, "forward")}
      {onSelect &&
        item("select", strings.selectMessage, () => onSelect(message))}
      {may.pin &&
        (message.pinned
          ? item("unpin", strings.unpinMessage, actions.togglePin)
          : item("pin", strings.pinMessage, actions.togglePin))}
      {may.edit && item("edit", strings.edit, actions.edit)}
      {message.reactions.length > 0 &&
        item("react", strings.reactorList, "reactors")}
      {may.listReaders &&
        !direct &&
        item("checks", strings.readerList, "readers")}
      {may.report && item("flag", strings.reportMessage, "report")}
      {may.recall &&
        (own
          ? item("recall", strings.recall, actions.recall, true)
          : item("recall", strings.removeMessage, "remove", true))}
      {may.hide && item("trash", strings.deleteForMe, "hide", true)}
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
      <Menu icon="more" label={strings.moreActions} tabIndex={tabIndex}>
        {items}
      </Menu>
      {menu && (
        <Dialog label={strings.moreActions} {...menu}>
          {may.react && (
            <div className="qr-menu-reactions">{quickReactions}</div>
          )}
          {may.reply && item("reply", strings.reply, actions.reply)}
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
