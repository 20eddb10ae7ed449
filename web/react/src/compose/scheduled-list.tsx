import { errorOf, type Scheduled } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Confirm, Dialog } from "../dialog.js";
import { errorText } from "../error-text.js";
import { previewOf } from "../headless/preview.js";
import {
  useScheduled,
  type ScheduledMessages,
} from "../hooks/compose/scheduled.js";
import { useDraft } from "../hooks/composer.js";
import { useRights } from "../hooks/people/rights.js";
import { useSession } from "../hooks/provider.js";
import { sourceOf } from "../hooks/text.js";
import { useIsTyped } from "../hooks/typed.js";
import type { ComposerDialogProps } from "./props.js";
import { useRequestState } from "./request-state.js";
import { ScheduleForm } from "./schedule-form.js";

/** Lists the user's scheduled messages, to send now, change or delete. */
export function ScheduledList({
  conversation,
  thread,
  onClose,
}: ComposerDialogProps): ReactNode {
  const { strings } = useConfig();
  const list = useScheduled(conversation, thread);
  const { scheduled, loading, error } = list;
  return (
    <Dialog label={strings.scheduledMessages} onClose={onClose}>
      {scheduled.length > 0 ? (
        <ul className="qr-scheduled">
          {scheduled.map((one) => (
            <Row
              key={one.scheduledId}
              conversation={conversation}
              one={one}
              list={list}
            />
          ))}
        </ul>
      ) : (
        <p className="qr-hint" role="status">
          {error
            ? errorText(error, strings)
            : loading
              ? strings.loading
              : strings.noScheduled}
        </p>
      )}
    </Dialog>
  );
}

function Row({
  conversation,
  one,
  list,
}: {
  conversation: string;
  one: Scheduled;
  list: ScheduledMessages;
}): ReactNode {
  const kit = useConfig();
  const { strings, formats } = kit;
  const { drafts } = useSession();
  const maySpeak = useRights(conversation).may("speak");
  const isTyped = useIsTyped();
  const { ready, run, problem } = useRequestState();
  const [confirming, setConfirming] = useState(false);
  const { sendMillis, failure } = one;
  const message = one.message!;
  // A change in progress is kept like the edit of a thread's message.
  const key = `scheduled:${one.scheduledId}`;
  const { edit } = useDraft(conversation, key);
  const setText = (text?: string) =>
    drafts.update(conversation, key, {
      edit:
        text === undefined
          ? undefined
          : { message: { ...message, disappearsMillis: 0n }, text },
    });
  const original = sourceOf(message) ?? "";
  const files = message.elements.filter(({ what }) => what.case !== "text");
  if (edit) {
    const text = edit.text.trim();
    const changed = text !== original;
    return (
      <li>
        <ScheduleForm
          initialMillis={failure ? undefined : Number(sendMillis)}
          action={strings.save}
          disabled={changed && !text && files.length === 0}
          onSubmit={(at) =>
            list
              .change(one, { at, text: changed ? text : undefined })
              .then(() => setText())
          }
          onCancel={() => setText()}
        >
          {!message.poll &&
            !isTyped(message) &&
            (original || files.length > 0) && (
              <label className="qr-field">
                <span>{strings.message}</span>
                <textarea
                  rows={3}
                  dir="auto"
                  autoFocus
                  value={edit.text}
                  onChange={({ target }) => setText(target.value)}
                />
              </label>
            )}
        </ScheduleForm>
      </li>
    );
  }
  const button = (label: string, onClick: () => void) => (
    <button
      type="button"
      className="qr-chip"
      disabled={!ready}
      onClick={onClick}
    >
      {label}
    </button>
  );
  const notes = [
    formats.format("full", sendMillis),
    message.thread && strings.thread,
    message.disappearsMillis > 0n && strings.disappearing,
    ...files.map((file) =>
      file.what.case === "custom"
        ? ""
        : previewOf({ ...message, elements: [file] }, kit),
    ),
  ];
  return (
    <li>
      <small>{notes.filter(Boolean).join(" · ")}</small>
      {(original || files.every(({ what }) => what.case === "custom")) && (
        <p className="qr-text" dir="auto">
          {previewOf(message, { ...kit, maxLength: Infinity })}
        </p>
      )}
      {failure && (
        <small className="qr-danger">
          {strings.notSent(errorText(errorOf(failure), strings))}
        </small>
      )}
      {problem}
      <div className="qr-chips">
        {maySpeak &&
          button(strings.sendNow, () => run(() => list.sendNow(one)))}
        {maySpeak && button(strings.changeScheduled, () => setText(original))}
        {button(strings.cancelScheduled, () => setConfirming(true))}
      </div>
      {confirming && (
        <Confirm
          action={strings.cancelScheduled}
          question={strings.confirmCancelScheduled}
          onConfirm={() => run(() => list.cancel(one))}
          onClose={() => setConfirming(false)}
        />
      )}
    </li>
  );
}
