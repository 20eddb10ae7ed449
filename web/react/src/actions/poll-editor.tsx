import { useId, useState, type FormEvent, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import {
  maxPollOptions,
  usePollEditor,
  type PollProblem,
} from "../hooks/actions/poll-editor.js";
import { IconButton } from "../icon.js";
import { isComposing } from "../keyboard.js";
import { localTime } from "../local-time.js";
import type { PollEditorProps } from "./props.js";

/** A dialog in which the user writes a poll. Closing it keeps what they have written. */
export function PollEditor({
  conversation,
  thread,
  onClose,
}: PollEditorProps): ReactNode {
  const strings = useStrings();
  const { draft, update, submit, discard } = usePollEditor(
    conversation,
    thread,
  );
  const [problem, setProblem] = useState<PollProblem>();
  const alert = useId();
  if (!draft) return null;
  const options = withBlankRow(draft.options);
  const field = (name: PollProblem["field"]) => ({
    name: `poll-${name}`,
    autoComplete: "off",
    "aria-invalid": problem?.field === name,
    "aria-describedby": problem?.field === name ? alert : undefined,
  });
  const focus = (form: HTMLFormElement | null, name: PollProblem["field"]) =>
    form?.querySelector<HTMLElement>(`[name="poll-${name}"]`)?.focus();
  const send = (event: FormEvent<HTMLFormElement>) => {
    event.preventDefault();
    event.stopPropagation();
    const found = submit();
    setProblem(found);
    if (found) focus(event.currentTarget, found.field);
    else onClose();
  };
  return (
    <Dialog label={strings.pollNew} onClose={onClose}>
      <form
        className="qr-form qr-poll-editor"
        onSubmit={send}
        onChange={() => setProblem(undefined)}
        onKeyDown={(event) => {
          // Enter goes to the next line, so that it does not send half a poll.
          const { key, target, currentTarget } = event;
          const lines = [...currentTarget.querySelectorAll("[enterkeyhint]")];
          const index = lines.indexOf(target as Element);
          if (key !== "Enter" || index < 0 || isComposing(event)) return;
          event.preventDefault();
          focus(currentTarget, index);
        }}
      >
        <label className="qr-field">
          <span>{strings.pollQuestion}</span>
          <input
            {...field("question")}
            dir="auto"
            enterKeyHint="next"
            value={draft.question}
            onChange={({ target }) => update({ question: target.value })}
          />
        </label>
        <div className="qr-field" role="group" aria-label={strings.pollOptions}>
          <span>{strings.pollOptions}</span>
          {options.map((option, i) => (
            <div key={i} className="qr-poll-option">
              <input
                {...field(i)}
                dir="auto"
                enterKeyHint="next"
                aria-label={strings.pollOption(i + 1)}
                placeholder={strings.pollOption(i + 1)}
                value={option}
                onChange={({ target: { value } }) =>
                  update({
                    options: options.map((old, at) => (at === i ? value : old)),
                  })
                }
              />
              {option && (
                <IconButton
                  icon="close"
                  label={strings.pollRemoveOption(i + 1)}
                  onClick={({ currentTarget }) => {
                    focus(currentTarget.form, Math.max(i - 1, 0));
                    setProblem(undefined);
                    update({ options: options.filter((_, at) => at !== i) });
                  }}
                />
              )}
            </div>
          ))}
        </div>
        {(["multiple", "anonymous"] as const).map((rule) => (
          <label key={rule} className="qr-check-field">
            <input
              type="checkbox"
              checked={draft[rule]}
              onChange={({ target }) => update({ [rule]: target.checked })}
            />
            <span>
              {rule === "multiple" ? strings.multipleChoice : strings.anonymous}
            </span>
          </label>
        ))}
        <label className="qr-field">
          <span>{strings.pollDeadline}</span>
          <input
            {...field("deadline")}
            type="datetime-local"
            defaultValue={localTime(draft.closesMillis)}
            onChange={({ target }) =>
              update({ closesMillis: new Date(target.value).getTime() || 0 })
            }
          />
        </label>
        <div className="qr-form-end">
          {problem && (
            <p id={alert} className="qr-danger" role="alert">
              {strings.pollProblems[problem.kind]}
            </p>
          )}
          <div className="qr-buttons">
            <button
              type="button"
              className="qr-button"
              onClick={() => {
                discard();
                onClose();
              }}
            >
              {strings.discard}
            </button>
            <button className="qr-button qr-primary">{strings.pollSend}</button>
          </div>
        </div>
      </form>
    </Dialog>
  );
}

/** Returns at least two rows, which end with one blank row while there is room for it. */
function withBlankRow(options: readonly string[]): string[] {
  const used = options.findLastIndex(Boolean) + 1;
  const length = Math.min(Math.max(used + 1, 2), maxPollOptions);
  return Array.from({ length }, (_, i) => options[i] ?? "");
}
