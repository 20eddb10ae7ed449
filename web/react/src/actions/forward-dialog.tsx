import type { Message } from "@quorate/client";
import { useEffect, useRef, useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { errorText } from "../error-text.js";
import { titleOf } from "../headless/chats.js";
import { canForward } from "../hooks/actions/allowed.js";
import {
  useForward,
  type ForwardFailure,
  type ForwardProgress,
} from "../hooks/actions/forward.js";
import { useChat } from "../hooks/chats.js";
import { useConnection } from "../hooks/connection.js";
import { useSession } from "../hooks/provider.js";
import { useStable } from "../hooks/resource.js";
import type { AllStrings } from "../locales/en.js";
import type { ForwardDialogProps } from "./props.js";

/** How long the dialog says that all was sent, before it closes. */
const confirmMillis = 1200;
/** How many senders the title of a merged message names. */
const maxNames = 3;

/** Asks for the chats, forwards the messages, and reports what has failed. If it is closed early, the forward continues. */
export function ForwardDialog({
  conversation,
  messages: all,
  onClose,
}: ForwardDialogProps): ReactNode {
  const { strings, ChatPicker } = useConfig();
  const { user, report } = useSession();
  const { progress, forward, retry, stop } = useForward(conversation);
  const [merged, setMerged] = useState(false);
  const started = useRef(false);
  const mounted = useRef(false);
  useEffect(() => {
    mounted.current = true;
    return () => void (mounted.current = false);
  }, []);
  const watch = (running: Promise<ForwardProgress>) =>
    void running.then(({ failures }) => {
      if (!mounted.current && failures.length > 0)
        report(new Error(describe(failures, strings)));
    });
  if (progress)
    return (
      <Progress
        {...progress}
        onRetry={() => watch(retry())}
        onStop={stop}
        onClose={() => onClose(true)}
      />
    );
  const messages = all.filter((message) => canForward(message, user));
  return (
    <ChatPicker
      label={strings.forward}
      action={strings.forward}
      onPick={(chats) => {
        const title = merged ? mergedTitle(messages, strings) : undefined;
        started.current = true;
        watch(forward(messages, chats, title));
      }}
      onClose={() => started.current || onClose()}
    >
      {all.length > messages.length && (
        <small>{strings.forwardLeftOut(all.length - messages.length)}</small>
      )}
      {messages.length > 1 && (
        <div
          className="qr-forward-modes"
          role="radiogroup"
          aria-label={strings.messageCount(messages.length)}
        >
          {[strings.forwardSeparately, strings.forwardMerged].map((text, i) => (
            <label key={i} className="qr-check-field">
              <input
                type="radio"
                name="qr-forward-mode"
                checked={merged === (i === 1)}
                onChange={() => setMerged(i === 1)}
              />
              <span>{text}</span>
            </label>
          ))}
        </div>
      )}
    </ChatPicker>
  );
}

function Progress({
  total,
  sent,
  failures,
  running,
  onRetry,
  onStop,
  onClose,
}: ForwardProgress & {
  onRetry: () => void;
  onStop: () => void;
  onClose: () => void;
}): ReactNode {
  const strings = useStrings();
  const offline = useConnection().status !== "connected";
  const close = useStable(onClose);
  const complete = !running && sent === total;
  useEffect(() => {
    if (!complete) return;
    const timer = setTimeout(close, confirmMillis);
    return () => clearTimeout(timer);
  }, [complete, close]);
  const status = running
    ? offline
      ? strings.forwardOffline
      : strings.forwarding
    : strings.forwardSent(sent, total);
  return (
    <Dialog label={strings.forward} className="qr-forward" onClose={onClose}>
      <p role="status">{status}</p>
      <progress aria-label={strings.forwarding} value={sent} max={total} />
      {[...new Set(failures.map(({ to }) => to))].map((chat) => (
        <FailedChat
          key={chat}
          conversation={chat}
          failures={failures.filter(({ to }) => to === chat)}
        />
      ))}
      {(running || failures.length > 0) && (
        <div className="qr-buttons">
          <button
            type="button"
            className="qr-button"
            onClick={running ? onStop : onRetry}
          >
            {running ? strings.forwardStop : strings.retry}
          </button>
        </div>
      )}
    </Dialog>
  );
}

function FailedChat({
  conversation,
  failures,
}: {
  conversation: string;
  failures: readonly ForwardFailure[];
}): ReactNode {
  const strings = useStrings();
  const chat = useChat(conversation);
  return (
    <div role="alert">
      <b dir="auto">{chat ? titleOf(chat, strings) : strings.unavailable}</b>
      <p className="qr-danger">{describe(failures, strings)}</p>
    </div>
  );
}

function describe(
  failures: readonly ForwardFailure[],
  strings: AllStrings,
): string {
  const reasons = failures.map(({ error }) => errorText(error, strings));
  return strings.forwardFailed(
    failures.length,
    [...new Set(reasons)].join(" "),
  );
}

/** The title names the senders and not the chat, whose title may be the user's private remark. */
function mergedTitle(
  messages: readonly Message[],
  strings: AllStrings,
): string {
  const senders = new Map<string, string>();
  for (const { from, sender } of messages)
    if (from) senders.set(from, sender?.name || from);
  const names = [...senders.values()].slice(0, maxNames);
  return names.length > 0
    ? strings.forwardTitle(
        strings.noticeNames(names, senders.size - names.length),
      )
    : strings.merged;
}
