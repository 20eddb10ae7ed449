import type { Message } from "@quorate/client";
import type { ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { usePreview } from "../headless/preview.js";
import { useFeatures } from "../hooks/features.js";
import { useMessageActions } from "../hooks/message-actions.js";
import { useRights } from "../hooks/people/rights.js";
import { IconButton } from "../icon.js";
import { SenderName } from "../message/sender.js";
import { useNavigation } from "../navigation.js";
import type { PinnedListProps } from "./props.js";

/** A dialog with the pinned messages, newest first. */
export function PinnedList(props: PinnedListProps): ReactNode {
  const { strings } = useConfig();
  return (
    <Dialog label={strings.pinnedList} onClose={props.onClose}>
      <ul className="qr-pins">
        {[...props.messages].reverse().map((message) => (
          <PinnedRow key={message.id} {...props} message={message} />
        ))}
      </ul>
    </Dialog>
  );
}

function PinnedRow({
  conversation,
  message,
  onClose,
}: PinnedListProps & { message: Message }): ReactNode {
  const { strings, formats } = useConfig();
  const { showMessage } = useNavigation();
  const { togglePin } = useMessageActions(conversation, message);
  const { pins } = useFeatures(conversation);
  const mayUnpin = useRights(conversation).may("pin") && pins;
  const { text: preview, dir } = usePreview(message);
  return (
    <li>
      <button
        type="button"
        className="qr-row"
        onClick={() => {
          onClose();
          showMessage?.({ id: message.id, thread: message.thread });
        }}
      >
        <span className="qr-row-body">
          <span className="qr-line">
            <b dir="auto">
              <SenderName message={message} />
            </b>
            <small>{formats.recent(message.timestampMillis)}</small>
          </span>
          <span className="qr-snippet" dir={dir}>
            {preview}
          </span>
        </span>
      </button>
      {mayUnpin && (
        <IconButton
          icon="unpin"
          label={strings.unpinMessage}
          aria-description={preview}
          onClick={togglePin}
        />
      )}
    </li>
  );
}
