import { Kind } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Confirm } from "../dialog.js";
import { useCloseOnBack } from "../history.js";
import { canForward } from "../hooks/actions/allowed.js";
import { maxSelected, useHideMessages } from "../hooks/actions/selection.js";
import { isAnnouncements } from "../hooks/announcements.js";
import { useFeatures } from "../hooks/features.js";
import { useRights } from "../hooks/people/rights.js";
import { useUser } from "../hooks/provider.js";
import { IconButton } from "../icon.js";
import type { SelectionBarProps } from "./props.js";

/** The actions on the selected messages. */
export function SelectionBar({
  conversation,
  messages,
  onDone,
}: SelectionBarProps): ReactNode {
  const { strings, ForwardDialog } = useConfig();
  const user = useUser();
  const hide = useHideMessages(conversation);
  const room = useRights(conversation).info?.kind === Kind.ROOM;
  const on = useFeatures(conversation);
  const [open, setOpen] = useState<"forward" | "hide">();
  const close = () => setOpen(undefined);
  useCloseOnBack(onDone);
  const { length } = messages;
  return (
    <div className="qr-selection" role="group" aria-label={strings.selection}>
      <IconButton icon="close" label={strings.selectionEnd} onClick={onDone} />
      <b role="status">
        {strings.selectionCount(length, length >= maxSelected)}
      </b>
      {on.deleteForMe && !room && !isAnnouncements(conversation) && (
        <IconButton
          icon="trash"
          label={strings.deleteForMe}
          disabled={length === 0}
          onClick={() => setOpen("hide")}
        />
      )}
      {on.forward && (
        <button
          type="button"
          className="qr-button qr-primary"
          disabled={!messages.some((message) => canForward(message, user))}
          onClick={() => setOpen("forward")}
        >
          {strings.forward}
        </button>
      )}
      {open === "forward" && (
        <ForwardDialog
          conversation={conversation}
          messages={messages}
          onClose={(started) => (started ? onDone() : close())}
        />
      )}
      {open === "hide" && (
        <Confirm
          action={strings.deleteForMe}
          question={strings.confirmDeleteMany(length)}
          onConfirm={() => {
            hide(messages);
            onDone();
          }}
          onClose={close}
        />
      )}
    </div>
  );
}
