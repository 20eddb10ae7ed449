import { useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { IconButton } from "./icon.js";
import type { NewChatProps } from "./props.js";

/** A button that starts a direct chat or a group. To choose from the app's own directory, replace `UserPicker`. */
export function NewChat({ onCreated }: NewChatProps): ReactNode {
  const { strings, NewChatDialog } = useConfig();
  const [open, setOpen] = useState(false);
  const close = () => setOpen(false);
  return (
    <>
      <IconButton
        icon="compose"
        label={strings.newChat}
        onClick={() => setOpen(true)}
      />
      {open && (
        <NewChatDialog
          onCreated={(id) => {
            close();
            onCreated(id);
          }}
          onClose={close}
        />
      )}
    </>
  );
}
