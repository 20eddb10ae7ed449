import {
  createContext,
  isValidElement,
  useContext,
  useEffect,
  useEffectEvent,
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

/** An action, with the app that it was opened for. */
interface Opened {
  action: ActionProps;
  api: Api;
  app: string;
}

/** Holds the open dialog apart from its page, so that neither polling nor navigation can change its target. */
export function Dialogs({
  app,
  children,
}: {
  app: string;
  children: ReactNode;
}) {
  const api = useApi();
  const [opened, setOpened] = useState<Opened>();
  const [done, setDone] = useState("");
  return (
    <OpenDialog value={(action) => setOpened({ action, api, app })}>
      {children}
      {opened && (
        <Dialog
          opened={opened}
          closed={() => setOpened(undefined)}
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

/** The result takes the focus. On the Close button, a repeated Enter would discard it. */
const focus = (result: HTMLElement | null) => result?.focus();

function Dialog({
  opened: { action, api, app },
  closed,
  done,
}: {
  opened: Opened;
  closed: () => void;
  done: (title: string) => void;
}) {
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
  // The outcome, such as a new key, is shown only once. Escape and the Back button must not discard it.
  const locked = busy || !!result;
  const navigated = useEffectEvent(() => locked || closed());
  useEffect(() => {
    const listener = () => navigated();
    addEventListener("hashchange", listener);
    return () => removeEventListener("hashchange", listener);
  }, []);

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
      closedby={locked ? "none" : undefined} // Chromium lets onCancel prevent only the first Escape
      onCancel={(event) => locked && event.preventDefault()}
    >
      <h2 id={id}>{title}</h2>
      {app && <small>App: {app}</small>}
      {result ? (
        <div className="stack" tabIndex={-1} ref={focus}>
          {result}
          <div className="buttons">
            <button onClick={close}>Close</button>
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
