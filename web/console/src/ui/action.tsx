import {
  createContext,
  isValidElement,
  useContext,
  useEffect,
  useId,
  useRef,
  useState,
  type ReactElement,
  type ReactNode,
} from "react";
import { ApiError, type Api } from "../api.js";
import { refresh } from "../query.js";
import { useApi, useIdentity } from "../session.js";
import { Field, Form, type Values } from "./form.js";
import { Notice } from "./notice.js";

interface ActionProps {
  label: string;
  /** The dialog's heading. Default: the label. */
  title?: string;
  /** The dialog's button. Default: the label. */
  confirm?: string;
  kind?: "primary" | "danger";
  /** A name that the operator must type first. */
  typeToConfirm?: string;
  /** Makes the change. If it returns an element, the dialog stays open and shows it. */
  run: (api: Api, values: Values) => Promise<ReactElement | void>;
  /** The consequences, and the form's fields. */
  children: ReactNode;
}

const OpenDialog = createContext<((action: ActionProps) => void) | undefined>(
  undefined,
);

/** A button that changes something. It always asks first, and is disabled for read-only keys. */
export function Action(action: ActionProps) {
  const open = useContext(OpenDialog)!;
  const { read_only } = useIdentity();
  return (
    <button
      className={action.kind}
      aria-haspopup="dialog"
      disabled={read_only}
      title={read_only ? "Your key is read-only" : action.title}
      onClick={() => open(action)}
    >
      {action.label}
    </button>
  );
}

/** Holds the open dialog apart from its button, so that polling cannot change its target. */
export function Dialogs({
  app,
  children,
}: {
  app: string;
  children: ReactNode;
}) {
  const [action, setAction] = useState<ActionProps>();
  const [done, setDone] = useState("");
  return (
    <OpenDialog value={setAction}>
      {children}
      {action && (
        <Dialog
          action={action}
          app={app}
          closed={() => setAction(undefined)}
          done={setDone}
        />
      )}
      <div role="status">
        {done && (
          <p key={done} className="toast" onAnimationEnd={() => setDone("")}>
            Done: {done}
          </p>
        )}
      </div>
    </OpenDialog>
  );
}

function Dialog({
  action,
  app,
  closed,
  done,
}: {
  action: ActionProps;
  app: string;
  closed: () => void;
  done: (title: string) => void;
}) {
  const api = useApi();
  const id = useId();
  const dialog = useRef<HTMLDialogElement>(null);
  const [typed, setTyped] = useState("");
  const [{ busy, error, result }, setState] = useState<{
    busy?: boolean;
    error?: string;
    result?: ReactElement;
  }>({});
  const title = action.title ?? action.label;
  const close = () => dialog.current?.close();
  useEffect(() => dialog.current?.showModal(), []);

  const submit = async (values: Values) => {
    setState({ busy: true });
    try {
      const outcome: unknown = await action.run(api, values);
      if (isValidElement(outcome)) setState({ result: outcome });
      else {
        done(title);
        close();
      }
    } catch (cause) {
      const uncertain = cause instanceof ApiError && cause.transient;
      setState({
        error:
          (cause as Error).message +
          (uncertain
            ? ". The change may still have been made: check before you repeat it."
            : ""),
      });
    }
    refresh();
  };

  return (
    <dialog
      ref={dialog}
      aria-labelledby={id}
      onClose={closed}
      onCancel={(event) => busy && event.preventDefault()}
    >
      <h2 id={id}>{title}</h2>
      {app && <small>App: {app}</small>}
      {result ? (
        <div className="stack">
          {result}
          <div className="buttons">
            <button autoFocus onClick={close}>
              Close
            </button>
          </div>
        </div>
      ) : (
        <Form className="stack" submit={(values) => void submit(values)}>
          {action.children}
          {action.typeToConfirm && (
            <Field
              label={`Type ${action.typeToConfirm} to confirm`}
              changed={setTyped}
            />
          )}
          {error && <Notice tone="bad">{error}</Notice>}
          <div className="buttons">
            <button type="button" disabled={busy} onClick={close}>
              Cancel
            </button>
            <button
              className={
                action.kind === "danger" ? "primary danger" : "primary"
              }
              disabled={busy || typed !== (action.typeToConfirm ?? "")}
            >
              {busy ? "Working…" : (action.confirm ?? action.label)}
            </button>
          </div>
        </Form>
      )}
    </dialog>
  );
}
