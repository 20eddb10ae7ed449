import { Join, Preset, errorOf, type Skipped } from "@quorate/client";
import { useId, useState, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { Dialog } from "./dialog.js";
import { useSession } from "./hooks/provider.js";
import { IconButton } from "./icon.js";
import type { NewChatProps } from "./props.js";

/** Splits a list of user ids at Latin, Chinese and Arabic commas. */
export function splitUsers(text: string): string[] {
  return [
    ...new Set(
      text
        .split(/[,，、،]/)
        .map((user) => user.trim())
        .filter(Boolean),
    ),
  ];
}

/** Throws if a request was refused for some of its users. */
export function requireAll(skipped: Skipped[]): void {
  if (skipped.length > 0)
    throw new Error(
      skipped
        .map(
          ({ subject, error }) =>
            `${subject}: ${error ? errorOf(error).message : ""}`,
        )
        .join("; "),
    );
}

/** A button that starts a direct chat or a private group, by user ids. Replace it to choose from the app's own directory. */
export function NewChat({ onCreated }: NewChatProps): ReactNode {
  const strings = useStrings();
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
        <Dialog label={strings.newChat} onClose={close}>
          <NewChatForm
            onCreated={(id) => {
              close();
              onCreated(id);
            }}
          />
        </Dialog>
      )}
    </>
  );
}

function NewChatForm({ onCreated }: NewChatProps): ReactNode {
  const strings = useStrings();
  const { client, user, report } = useSession();
  const [people, setPeople] = useState("");
  const [name, setName] = useState("");
  const [state, setState] = useState<{ busy?: boolean; error?: Error }>({});
  const hint = useId();
  const members = splitUsers(people);
  const create = () => {
    setState({ busy: true });
    const request =
      members.length === 1 && !name.trim()
        ? client.call("openPair", { user: members[0] })
        : client.call("createConversation", {
            name: name.trim() || [user, ...members].slice(0, 3).join(", "),
            members,
            preset: Preset.WORK,
            policy: { join: Join.INVITED, receipts: true },
          });
    request
      .then(
        ({ id, skipped }) => {
          onCreated(id);
          requireAll(skipped);
        },
        (error: Error) => setState({ error }),
      )
      .catch(report);
  };
  return (
    <form
      className="qr-form"
      onSubmit={(event) => {
        event.preventDefault();
        create();
      }}
    >
      <label className="qr-field">
        {strings.people}
        <input
          value={people}
          onChange={({ target }) => setPeople(target.value)}
          aria-describedby={hint}
          required
          autoComplete="off"
          autoCapitalize="none"
        />
      </label>
      <small id={hint}>{strings.peopleHint}</small>
      <label className="qr-field">
        {strings.groupName}
        <input
          value={name}
          onChange={({ target }) => setName(target.value)}
          placeholder={strings.optional}
          autoComplete="off"
        />
      </label>
      {state.error && (
        <p className="qr-danger" role="alert">
          {state.error.message}
        </p>
      )}
      <div className="qr-buttons">
        <button
          className="qr-button qr-primary"
          disabled={state.busy || members.length === 0}
        >
          {strings.start}
        </button>
      </div>
    </form>
  );
}
