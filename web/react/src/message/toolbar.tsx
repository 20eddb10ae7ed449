import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Confirm, Menu, MenuItem } from "../dialog.js";
import { sourceOf, useMessageActions } from "../hooks/index.js";
import { useSession } from "../hooks/provider.js";
import { IconButton } from "../icon.js";
import type { MessageViewProps } from "../props.js";

/** The actions on a message. Only those of the focused message are tab stops. */
export function Toolbar({
  conversation,
  message,
  focused,
  onOpenThread,
}: MessageViewProps): ReactNode {
  const { strings, reactions } = useConfig();
  const { user, report } = useSession();
  const actions = useMessageActions(conversation, message);
  const [deleting, setDeleting] = useState(false);
  const tabIndex = focused ? 0 : -1;
  const own = message.from === user;
  const text = !message.poll && !message.call && sourceOf(message);
  return (
    <div className="qr-toolbar">
      <Menu
        icon="react"
        label={strings.react}
        className="qr-emoji-picker"
        tabIndex={tabIndex}
      >
        {reactions.map((emoji) => (
          <button
            key={emoji}
            type="button"
            onClick={() => actions.toggleReaction(emoji)}
          >
            {emoji}
          </button>
        ))}
      </Menu>
      <IconButton
        icon="reply"
        label={strings.reply}
        tabIndex={tabIndex}
        onClick={actions.reply}
      />
      <Menu icon="more" label={strings.moreActions} tabIndex={tabIndex}>
        {onOpenThread && message.targets.length === 0 && (
          <MenuItem
            icon="chat"
            label={strings.replyInThread}
            onClick={() => onOpenThread(message.id)}
          />
        )}
        {text && navigator.clipboard && (
          <MenuItem
            icon="copy"
            label={strings.copy}
            onClick={() =>
              void navigator.clipboard.writeText(text).catch(report)
            }
          />
        )}
        {own && text && !message.streaming && (
          <MenuItem icon="edit" label={strings.edit} onClick={actions.edit} />
        )}
        {own && (
          <MenuItem
            icon="recall"
            label={strings.recall}
            danger
            onClick={actions.recall}
          />
        )}
        <MenuItem
          icon="trash"
          label={strings.deleteForMe}
          danger
          onClick={() => setDeleting(true)}
        />
      </Menu>
      {deleting && (
        <Confirm
          action={strings.deleteForMe}
          question={strings.confirmDelete}
          onConfirm={actions.hide}
          onClose={() => setDeleting(false)}
        />
      )}
    </div>
  );
}
