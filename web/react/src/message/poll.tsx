import type { Poll } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Confirm } from "../dialog.js";
import { pollNoteOf } from "../headless/text.js";
import { usePoll } from "../hooks/actions/poll.js";
import { Icon } from "../icon.js";
import type { MessageContentProps } from "../props.js";

/** A poll with its results. Choosing an option again retracts it. */
export function PollView({
  conversation,
  message,
  poll,
}: MessageContentProps & { poll: Poll }): ReactNode {
  const { strings, formats, VoterList } = useConfig();
  const { own, counts, voters, closed, ...actions } = usePoll(
    conversation,
    message,
  );
  const [dialog, setDialog] = useState<"voters" | "close">();
  const onClose = () => setDialog(undefined);
  const link = (label: string, onClick: () => void) => (
    <button type="button" onClick={onClick}>
      {label}
    </button>
  );
  return (
    <div className="qr-poll-card">
      <div
        className="qr-poll"
        role="group"
        aria-label={strings.poll}
        data-multiple={poll.multiple || undefined}
      >
        <b dir="auto">{poll.question}</b>
        {poll.options.map((option, i) => (
          <button
            key={i}
            type="button"
            aria-pressed={own.includes(i)}
            disabled={!actions.mayVote}
            onClick={() => actions.toggle(i)}
          >
            <span className="qr-poll-mark">
              {own.includes(i) && <Icon name="check" />}
            </span>
            <bdi>{option}</bdi> <span>{counts[i] ?? 0}</span>
            <span className="qr-poll-bar">
              <span
                style={{
                  width: `${(100 * (counts[i] ?? 0)) / (voters || 1)}%`,
                }}
              />
            </span>
          </button>
        ))}
        <small dir="auto">
          {pollNoteOf(poll, { voters, closed }, strings, formats)}
        </small>
      </div>
      <div className="qr-poll-actions">
        {voters > 0 &&
          !poll.anonymous &&
          message.id &&
          link(strings.pollShowVoters, () => setDialog("voters"))}
        {actions.mayVote &&
          own.length > 0 &&
          link(strings.pollRetract, actions.retract)}
        {actions.mayClose && link(strings.pollClose, () => setDialog("close"))}
      </div>
      {dialog === "voters" && (
        <VoterList
          conversation={conversation}
          message={message}
          onClose={onClose}
        />
      )}
      {dialog === "close" && (
        <Confirm
          action={strings.pollClose}
          question={strings.pollConfirmClose}
          onConfirm={actions.close}
          onClose={onClose}
        />
      )}
    </div>
  );
}
