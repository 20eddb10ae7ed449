import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { usePinned } from "../hooks/actions/pinned.js";
import { IconButton } from "../icon.js";
import { PreviewText } from "../message/preview.js";
import { useNavigation } from "../navigation.js";
import type { PinnedBarProps } from "./props.js";

/** The newest pinned message. A click shows it in the chat, and moves the bar on to the one before. */
export function PinnedBar({ conversation }: PinnedBarProps): ReactNode {
  const { strings, PinnedList } = useConfig();
  const { showMessage } = useNavigation();
  const pinned = usePinned(conversation);
  const [step, setStep] = useState({ pinned, back: 0 });
  const [listing, setListing] = useState(false);
  const back = step.pinned === pinned ? step.back : 0;
  const message = pinned.at(-1 - back);
  if (!message) {
    if (listing) setListing(false);
    return null;
  }
  return (
    <div className="qr-pinned-bar" role="group" aria-label={strings.pinnedList}>
      <button
        type="button"
        className="qr-row-body"
        onClick={() => {
          showMessage?.({ id: message.id, thread: message.thread });
          setStep({ pinned, back: (back + 1) % pinned.length });
        }}
      >
        <b>{strings.pinnedPosition(back + 1, pinned.length)}</b>
        <PreviewText message={message} />
      </button>
      <IconButton
        icon="pin"
        label={strings.pinnedShowAll}
        aria-haspopup="dialog"
        onClick={() => setListing(true)}
      />
      {listing && (
        <PinnedList
          conversation={conversation}
          messages={pinned}
          onClose={() => setListing(false)}
        />
      )}
    </div>
  );
}
