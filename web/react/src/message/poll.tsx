import type { Poll } from "@quorate/client";
import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { useMessageActions } from "../hooks/index.js";
import { Icon } from "../icon.js";
import type { MessageContentProps } from "../props.js";

/** A poll with its results. Choosing an option again retracts it. */
export function PollView({
  conversation,
  message,
  poll,
}: MessageContentProps & { poll: Poll }): ReactNode {
  const strings = useStrings();
  const { vote } = useMessageActions(conversation, message);
  const {
    counts = [],
    voters = 0,
    closed = false,
    own = [],
  } = message.pollResults ?? {};
  const toggle = (option: number) =>
    vote(
      own.includes(option)
        ? own.filter((one) => one !== option)
        : poll.multiple
          ? [...own, option].sort((a, b) => a - b)
          : [option],
    );
  return (
    <div className="qr-poll" role="group" aria-label={strings.poll}>
      <b dir="auto">{poll.question}</b>
      {poll.options.map((option, i) => (
        <button
          key={i}
          type="button"
          aria-pressed={own.includes(i)}
          disabled={closed || !message.id}
          onClick={() => toggle(i)}
        >
          <span className="qr-poll-mark">
            {own.includes(i) && <Icon name="check" />}
          </span>
          <bdi>{option}</bdi> <span>{counts[i] ?? 0}</span>
          <span className="qr-poll-bar">
            <span
              style={{ width: `${(100 * (counts[i] ?? 0)) / (voters || 1)}%` }}
            />
          </span>
        </button>
      ))}
      <small dir="auto">
        {[
          strings.votes(voters),
          poll.multiple && strings.multipleChoice,
          poll.anonymous && strings.anonymous,
          closed && strings.pollClosed,
        ]
          .filter(Boolean)
          .join(" · ")}
      </small>
    </div>
  );
}
