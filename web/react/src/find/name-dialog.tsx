import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { FormDialog, TextField } from "../people/form.js";

/** Asks for the name of a folder or a topic. It stays open if the name is refused. */
export function NameDialog({
  label,
  initial = "",
  onSubmit,
  onClose,
}: {
  label: string;
  initial?: string;
  onSubmit: (name: string) => Promise<unknown>;
  onClose: () => void;
}): ReactNode {
  const strings = useStrings();
  return (
    <FormDialog
      label={label}
      action={initial ? strings.save : strings.createItem}
      onSubmit={async (field) =>
        field("name") !== initial && onSubmit(field("name"))
      }
      onClose={onClose}
    >
      <TextField
        label={strings.itemName}
        name="name"
        defaultValue={initial}
        required
        pattern=".*\S.*"
      />
    </FormDialog>
  );
}
