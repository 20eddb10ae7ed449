import { useConnection, useRights } from "@quorate/react";
import { useState, type ReactNode } from "react";
import {
  drillMessages,
  useDrill,
  useNodes,
  type Drill,
  type NodeStatus,
} from "./nodes.js";
import type { Preferences } from "./preferences.js";

type Texts = Preferences["texts"];

/** Shows which nodes have the open chat, and kills and restarts them. Closed, it is a bar above the chat. */
export function ClusterPanel({
  conversation,
  preferences: { texts, theme },
  children,
}: {
  conversation: string;
  preferences: Preferences;
  children?: ReactNode;
}): ReactNode {
  // style.css puts it beside the chat from this width on.
  const [open, setOpen] = useState(() => innerWidth >= 1200);
  const [automatic, setAutomatic] = useState(true);
  const [failure, setFailure] = useState<Error>();
  const { nodes, error, control } = useNodes(conversation, open);
  const { drill, run, clear } = useDrill(control, texts.testMessage);
  const writable = useRights(conversation).may("send") && conversation !== "";
  const head = Math.max(0, ...nodes.map(({ applied = 0 }) => applied));
  const replicas = nodes.filter(({ replica }) => replica);
  const noQuorum =
    replicas.length > 0 &&
    2 * replicas.filter(({ up }) => up).length <= replicas.length;
  const toggle = async ({ name, running }: NodeStatus) => {
    setFailure(undefined);
    if (!running) return control(name, "restart");
    if (drill && !drill.ended) return control(name, "kill");
    clear();
    return automatic && writable
      ? run(name, conversation)
      : control(name, "kill");
  };
  return (
    <section
      className="qr-root cluster"
      data-theme={theme}
      data-open={open}
      aria-label={texts.cluster}
    >
      <button
        className="cluster-toggle"
        aria-expanded={open}
        onClick={() => setOpen(!open)}
      >
        <b>{texts.cluster}</b>
        <small>{texts.clusterHint}</small>
        <svg className="qr-icon" viewBox="0 0 24 24" aria-hidden>
          <path d={open ? "M6 14.5l6-6 6 6" : "M6 9.5l6 6 6-6"} />
        </svg>
      </button>
      {open && (
        <div className="cluster-body">
          <ul className="nodes">
            {nodes.map((node) => (
              <NodeCard
                key={node.name}
                node={node}
                head={conversation ? head : undefined}
                texts={texts}
                onClick={() => void toggle(node).catch(setFailure)}
              />
            ))}
          </ul>
          {writable && (
            <label className="qr-check-field">
              <input
                type="checkbox"
                checked={automatic}
                onChange={({ target }) => setAutomatic(target.checked)}
              />
              <small>{texts.automatic}</small>
            </label>
          )}
          <div className="drill" role="status">
            {drill && (
              <DrillSteps
                drill={drill}
                nodes={nodes}

                texts={texts}
              />
            )}
            {(error || noQuorum) && (
              <p className="qr-danger" title={error}>
                {error ? texts.noAnswer : texts.noQuorum}
              </p>
            )}
            {failure && <p className="qr-danger">{failure.message}</p>}
          </div>
          {children}
        </div>
      )}
    </section>
  );
}

function stateOf(
  { up, running, replica, leader, lagging }: NodeStatus,
  head?: number,
) {
  if (!up) return running ? "starting" : "down";
  if (head === undefined || !replica) return "up";
  if (leader) return "leader";
  return lagging ? "catchingUp" : "follower";
}

function NodeCard({
  node,
  head,
  texts,
  onClick,
}: {
  node: NodeStatus;
  /** The newest position in the open chat's log. */
  head?: number;
  texts: Texts;
  onClick: () => void;
}): ReactNode {
  const { name, up, running, applied } = node;
  const yours = useConnection().node === name;
  const state = stateOf(node, head);
  const action = running || up ? texts.kill : texts.restart;
  const byHand = up && !running;
  return (
    <li className="node" data-state={state}>
      <span className="node-name">
        <b>{name}</b>
        {yours && <small>{texts.yourNode}</small>}
      </span>
      <span className="node-state">{texts.states[state]}</span>
      <small className="node-log">
        {head && applied
          ? texts.position(applied, state === "follower" ? 0 : head - applied)
          : ""}
      </small>
      <button
        className={`qr-button ${running ? "qr-danger" : "qr-primary"}`}
        aria-label={`${action} ${name}`}
        disabled={byHand}
        title={byHand ? texts.startedByHand : undefined}
        onClick={onClick}
      >
        {action}
      </button>
    </li>
  );
}

function DrillSteps({
  drill: { node, waits, ended },
  nodes,
  texts,
}: {
  drill: Drill;
  nodes: NodeStatus[];
  texts: Texts;
}): ReactNode {
  const victim = nodes.find(({ name }) => name === node);
  const [back, setBack] = useState(false);
  if (!back && ended && victim?.up && !(victim.replica && victim.lagging))
    setBack(true);
  return (
    <ol>
      <li>{texts.killed(node)}</li>
      <li>
        {waits.length > 0
          ? texts.stored(
              waits.length,
              drillMessages,
              Math.round(Math.max(...waits)),
            )
          : ended
            ? texts.noneStored
            : texts.sending}
      </li>
      {ended && <li>{back ? texts.caughtUp(node) : texts.restarting(node)}</li>}
    </ol>
  );
}
