// The nodes of "quorate dev", for the cluster panel. cmd/quorate/dev_panel.go is the other side.
import { text } from "@quorate/client";
import { useClient } from "@quorate/react";
import { useEffect, useState } from "react";

/** A node, and its replica of one conversation. */
export interface NodeStatus {
  name: string;
  /** "quorate dev" runs its process, and so can kill it. */
  running: boolean;
  up: boolean;
  replica: boolean;
  leader: boolean;
  /** Its position in the log. For a node that is down, the last one seen. */
  applied?: number;
  /** It lacks entries that another node had at the previous poll. A follower always lacks the very newest. */
  lagging?: boolean;
}

interface Status {
  shard?: number;
  nodes: NodeStatus[];
  error?: string;
}

const pollMillis = 700;
const sleep = (millis: number) =>
  new Promise((resolve) => setTimeout(resolve, millis));

async function request(path: string, init: RequestInit): Promise<Response> {
  const response = await fetch(path, init);
  if (!response.ok) throw new Error(await response.text());
  return response;
}

function withLastPositions(next: Status, before: Status): Status {
  // A failed poll names no shard.
  const shard = next.error ? before.shard : next.shard;
  if (shard !== before.shard) return next;
  const nodes = next.nodes.map((node) => ({
    applied: before.nodes.find(({ name }) => name === node.name)?.applied,
    ...node,
    lagging: before.nodes.some(
      ({ applied = 0 }) => applied > (node.applied ?? 0),
    ),
  }));
  return { ...next, shard, nodes };
}

type Control = (name: string, action: "kill" | "restart") => Promise<void>;

/** Polls the nodes while `active` and the page is visible. */
export function useNodes(
  conversation: string,
  active: boolean,
): Status & { control: Control } {
  const [status, setStatus] = useState<Status>({ nodes: [] });
  // An action outdates the response that is on its way.
  const [actions, setActions] = useState(0);
  useEffect(() => {
    if (!active) return;
    const polling = new AbortController();
    const { signal } = polling;
    const path = `/nodes?conversation=${encodeURIComponent(conversation)}`;
    void (async () => {
      for (; !signal.aborted; await sleep(pollMillis)) {
        if (document.hidden) continue;
        const next = await request(path, { signal })
          .then((response) => response.json() as Promise<Status>)
          .catch(({ message }: Error) => ({ nodes: [], error: message }));
        if (!signal.aborted)
          setStatus((before) => withLastPositions(next, before));
      }
    })();
    return () => polling.abort();
  }, [conversation, active, actions]);
  const control: Control = async (name, action) => {
    await request(`/nodes/${name}/${action}`, { method: "POST" });
    const change =
      action === "kill"
        ? { running: false, up: false, leader: false }
        : { running: true };
    setStatus((before) => ({
      ...before,
      nodes: before.nodes.map((node) =>
        node.name === name ? { ...node, ...change } : node,
      ),
    }));
    setActions((count) => count + 1);
  };
  return { ...status, control };
}

/** How far a failover drill is. */
export interface Drill {
  node: string;
  /** How long each test message took to be stored, in milliseconds. */
  waits: number[];
  ended?: boolean;
}

export const drillMessages = 5;
const drillPauseMillis = 1500;

/** Kills a node, sends test messages as the user, and restarts the node. Without a quorum the messages wait. */
export function useDrill(
  control: Control,
  wording: (n: number, node: string) => string,
) {
  const client = useClient();
  const [drill, setDrill] = useState<Drill>();
  async function run(node: string, conversation: string): Promise<void> {
    let waits: number[] = [];
    // The next user should not open on these messages.
    const { policy } = await client.conversation(conversation).info();
    const unobtrusive = policy?.targets
      ? { targets: [client.user] }
      : { disappearSeconds: 60 };
    await control(node, "kill");
    setDrill({ node, waits });
    try {
      for (let n = 1; n <= drillMessages; n++) {
        const start = performance.now();
        // The sample assistant ignores messages with such an id.
        const clientId = `sample-${crypto.randomUUID()}`;
        await client
          .conversation(conversation)
          .send({ ...text(wording(n, node)), ...unobtrusive, clientId });
        waits = [...waits, performance.now() - start];
        setDrill({ node, waits });
        await sleep(drillPauseMillis);
      }
    } finally {
      setDrill({ node, waits, ended: true });
      await control(node, "restart");
    }
  }
  return { drill, run, clear: () => setDrill(undefined) };
}
