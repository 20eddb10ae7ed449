import type { Api } from "../api.js";
import { bytes, count, names } from "../format.js";
import { Card } from "../ui/card.js";
import { Table } from "../ui/table.js";
import type { Shard, Status } from "./status.js";

/** Begins an operation, which the cluster then finishes by itself. */
export async function work(api: Api, operation: object): Promise<void> {
  let doing: string | undefined;
  for (let tries = 0; tries < 20; tries++) {
    const progress = await api.call<{
      done: boolean;
      begun?: boolean;
      doing?: string;
    }>("POST", "/v1/cluster/work", operation);
    if (progress.done || progress.begun) return;
    doing = progress.doing;
    await new Promise((resolve) => setTimeout(resolve, 250));
  }
  throw new Error(
    `Not started: ${doing ?? "the cluster is busy"}. Try again later.`,
  );
}

const without = (nodes: string[] = [], others: string[] = []) =>
  nodes.filter((id) => !others.includes(id));

/** Returns which of four steps a move is at. Nodes do not report the bytes of a snapshot in transit. */
function progress(shard: Shard): [step: number, text: string] {
  for (const id of without(shard.target, shard.voters)) {
    const replica = shard.replicas?.find((r) => r.node === id);
    if (!replica) return [1, `waiting for ${id}`];
    if (!replica.applied) return [2, `copying to ${id}`];
    if (replica.no_vote && replica.lag)
      return [3, `${id} is ${count(replica.lag)} entries behind`];
  }
  return [4, "changing the voters"];
}

/** The shards that are moving, and what draining nodes have left. */
export function Moves({ status: { nodes, shards } }: { status: Status }) {
  const draining = nodes.filter((n) => n.state === "draining").map((n) => n.id);
  const left = shards
    .flatMap((s) => s.voters)
    .filter((id) => draining.includes(id));
  const drains =
    draining.length > 0 &&
    `Replicas left on draining ${draining.length > 1 ? "nodes" : "node"} ${names(draining)}: ${count(left.length)}.`;
  return (
    <Card title="Moves" help={drains}>
      <Table
        rows={shards.filter((s) => s.target)}
        empty="No shard is moving."
        columns={{
          Shard: (s) => s.id,
          Voters: (s) => s.voters.join(", "),
          Target: (s) => s.target?.join(", "),
          Size: (s) => bytes(s.load.bytes),
          Progress: (s) => {
            const [step, text] = progress(s);
            return (
              <>
                <progress
                  aria-label={`Move of shard ${s.id}`}
                  max={4}
                  value={step - 0.5}
                />
                <small>
                  Step {step} of 4: {s.leader ? text : "waiting for a leader"}
                </small>
              </>
            );
          },
        }}
      />
    </Card>
  );
}
