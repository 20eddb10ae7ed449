import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { reportReasons, reportTitle } from "../headless/report.js";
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
  const label = reportTitle(target, strings);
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
        options={reportReasons(strings)}
      />
      <TextField
        label={strings.reportDetails}
        name="details"
        placeholder={strings.optional}
      />
    </FormDialog>
  );
}
