import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useSendLater } from "../hooks/compose/send-later.js";
import type { ComposerDialogProps } from "./props.js";
import { ScheduleForm } from "./schedule-form.js";

/** Asks when to send a composer's draft. */
export function ScheduleDialog({
  conversation,
  thread,
  onClose,
}: ComposerDialogProps): ReactNode {
  const strings = useStrings();
  const { filesReady, sendLater } = useSendLater(conversation, thread);
  return (
    <Dialog label={strings.sendLater} onClose={onClose}>
      <ScheduleForm
        action={strings.schedule}
        disabled={!filesReady}
        onSubmit={(at, signal) => sendLater(at!, signal).then(onClose)}
        onCancel={onClose}
      >
        {!filesReady && <p role="status">{strings.scheduleFiles}</p>}
      </ScheduleForm>
    </Dialog>
  );
}
