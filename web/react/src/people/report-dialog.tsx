import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useReport } from "../hooks/people/contact.js";
import { Button, FormDialog, SelectField, TextField } from "./form.js";
import type { ReportDialogProps } from "./props.js";

export function ReportDialog({
  target,
  onClose,
}: ReportDialogProps): ReactNode {
  const strings = useStrings();
  const report = useReport();
  const [sent, setSent] = useState(false);
  const label =
    "user" in target
      ? strings.reportUserTitle
      : target.id
        ? strings.reportMessageTitle
        : strings.reportGroupTitle;
  if (sent)
    return (
      <Dialog label={label} onClose={onClose}>
        <p role="status">{strings.reportSent}</p>
        <div className="qr-buttons">
          <Button className="qr-primary" onClick={onClose}>
            {strings.acknowledge}
          </Button>
        </div>
      </Dialog>
    );
  return (
    <FormDialog
      label={label}
      action={strings.sendReport}
      // Moderators get the same word for a category from every language.
      onSubmit={(field) =>
        report(
          target,
          [field("category"), field("details")].filter(Boolean).join(": "),
        )
      }
      onDone={() => setSent(true)}
      onClose={onClose}
    >
      <SelectField
        label={strings.reasonLabel}
        name="category"
        options={[
          ["spam", strings.reportSpam],
          ["harassment", strings.reportHarassment],
          ["illegal", strings.reportIllegal],
          ["other", strings.reportOther],
        ]}
      />
      <TextField
        label={strings.reportDetails}
        name="details"
        placeholder={strings.optional}
      />
    </FormDialog>
  );
}
