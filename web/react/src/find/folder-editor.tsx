import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Confirm, Dialog } from "../dialog.js";
import { useChat } from "../hooks/chats.js";
import { useFolders } from "../hooks/find/folders.js";
import { useAction } from "../hooks/people/action.js";
import { Icon, IconButton } from "../icon.js";
import { ErrorNote } from "../people/form.js";
import { NameDialog } from "./name-dialog.js";
import type { FolderEditorProps } from "./props.js";

/** A dialog that creates, renames and deletes folders, and puts a chat into them. */
export function FolderEditor({
  conversation,
  onClose,
}: FolderEditorProps): ReactNode {
  const strings = useStrings();
  const { folders, create, rename, remove } = useFolders();
  const { error, run } = useAction();
  const [editing, setEditing] = useState<{
    kind: "create" | "rename" | "delete";
    name: string;
  }>();
  const close = () => setEditing(undefined);
  return (
    <>
      <Dialog label={strings.folders} onClose={onClose}>
        {folders.length === 0 && <p>{strings.foldersHint}</p>}
        <div>
          {folders.map((name) => (
            <div
              key={name}
              className="qr-folder"
              role="group"
              aria-label={name}
            >
              {conversation ? (
                <Membership folder={name} conversation={conversation} />
              ) : (
                <span className="qr-row">
                  <Icon name="folder" />
                  <bdi>{name}</bdi>
                </span>
              )}
              <IconButton
                icon="edit"
                label={strings.renameFolder}
                onClick={() => setEditing({ kind: "rename", name })}
              />
              <IconButton
                icon="trash"
                label={strings.deleteFolder}
                onClick={() => setEditing({ kind: "delete", name })}
              />
            </div>
          ))}
        </div>
        <ErrorNote error={error} />
        <div className="qr-buttons">
          <button
            type="button"
            className="qr-button"
            onClick={() => setEditing({ kind: "create", name: "" })}
          >
            {strings.newFolder}
          </button>
        </div>
      </Dialog>
      {editing?.kind === "delete" ? (
        <Confirm
          action={strings.deleteFolder}
          question={strings.confirmDeleteFolder(editing.name)}
          onConfirm={() => run(() => remove(editing.name))}
          onClose={close}
        />
      ) : (
        editing && (
          <NameDialog
            label={editing.name ? strings.renameFolder : strings.newFolder}
            initial={editing.name}
            onSubmit={(name) =>
              editing.name
                ? rename(editing.name, name)
                : create(name, conversation ? [conversation] : [])
            }
            onClose={close}
          />
        )
      )}
    </>
  );
}

function Membership({
  folder,
  conversation,
}: {
  folder: string;
  conversation: string;
}): ReactNode {
  const inside = !!useChat(conversation)?.folders.includes(folder);
  const { place } = useFolders();
  const { error, run } = useAction();
  return (
    <>
      <button
        type="button"
        className="qr-row qr-choice"
        role="checkbox"
        aria-checked={inside}
        onClick={() => run(() => place(folder, conversation, !inside))}
      >
        <span className="qr-choice-mark">
          <Icon name="check" />
        </span>
        <bdi>{folder}</bdi>
      </button>
      <ErrorNote error={error} />
    </>
  );
}
