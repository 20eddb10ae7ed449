import { useRef, type ReactNode } from "react";
import { ActionItems } from "../action-items.js";
import { useStrings } from "../config.js";
import { Menu, MenuItem } from "../dialog.js";
import { useAppActions } from "../headless/app-actions.js";
import { useEditLast } from "../hooks/compose/edit-last.js";
import { IconButton } from "../icon.js";
import { canRecord, isTouchScreen } from "../layout.js";
import { useComposerFrame } from "./frame.js";
import { Input } from "./input.js";

/** The menu of files, polls, disappearing messages and the app's `actions.composer`. Without any entry there is no button. */
export function ComposerAttach(): ReactNode {
  const strings = useStrings();
  const {
    conversation,
    thread,
    composer,
    attachments,
    features,
    input,
    openDialog,
  } = useComposerFrame();
  const { files, polls, disappearing } = features;
  const added = useAppActions(conversation, "composer", thread);
  const picker = useRef<HTMLInputElement>(null);
  if (composer.editing || !(files || polls || disappearing || added[0]))
    return null;
  return (
    <>
      <Menu icon="attach" label={strings.attachMenu}>
        {files && (
          <MenuItem
            icon="file"
            label={strings.attach}
            onClick={() => picker.current?.click()}
          />
        )}
        {polls && !composer.denial && (
          <MenuItem
            icon="poll"
            label={strings.poll}
            onClick={() => openDialog("PollEditor")}
          />
        )}
        {disappearing && (
          <MenuItem
            icon="hourglass"
            label={strings.disappearingMessages}
            onClick={() => openDialog("DisappearingDialog")}
          />
        )}
        <ActionItems actions={added} />
      </Menu>
      {files && (
        <input
          ref={picker}
          type="file"
          multiple
          hidden
          onChange={({ target }) => {
            attachments.add(target.files ?? []);
            if (!isTouchScreen()) input.current?.focus();
            target.value = "";
          }}
        />
      )}
    </>
  );
}

/** The text field, with its suggestions and the emoji button. */
export function ComposerInput({
  placeholder,
}: {
  placeholder?: string;
}): ReactNode {
  const strings = useStrings();
  const { conversation, thread, composer, attachments, features, input } =
    useComposerFrame();
  return (
    <Input
      composer={composer}
      label={placeholder ?? (thread ? strings.replyInThread : strings.message)}
      field={input}
      withEmoji={features.emoji}
      onFiles={features.files ? attachments.add : undefined}
      onEditLast={useEditLast(conversation, thread)}
    />
  );
}

/** Sends the draft later. It shows while there is one. */
export function ComposerSchedule(): ReactNode {
  const strings = useStrings();
  const { composer, attachments, features, openDialog } = useComposerFrame();
  const { text, editing, excess } = composer;
  const [file] = attachments.files;
  if (!features.schedule || editing || !(text || file)) return null;
  return (
    <IconButton
      icon="clock"
      label={strings.sendLater}
      disabled={excess > 0 || !(text.trim() || file)}
      onClick={() => openDialog("ScheduleDialog")}
    />
  );
}

/** Records a voice message. It shows while there is no text. */
export function ComposerRecord(): ReactNode {
  const strings = useStrings();
  const { composer, features, record } = useComposerFrame();
  if (!features.voice || composer.editing || composer.text || !canRecord())
    return null;
  return (
    <IconButton icon="microphone" label={strings.record} onClick={record} />
  );
}

/** Sends the draft, or saves the edit. */
export function ComposerSend(): ReactNode {
  const strings = useStrings();
  const { composer, input } = useComposerFrame();
  return (
    <IconButton
      icon={composer.editing ? "check" : "send"}
      className="qr-primary"
      label={composer.editing ? strings.save : strings.send}
      disabled={!composer.canSubmit}
      onClick={() => {
        composer.submit();
        input.current?.focus();
      }}
    />
  );
}
