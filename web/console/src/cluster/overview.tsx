import { byName, bytes, count, duration } from "../format.js";
import { link } from "../route.js";
import { Action } from "../ui/action.js";
import { Card, Facts } from "../ui/card.js";
import { Field, Secrets, useFilter } from "../ui/form.js";
import { Badge, Loaded, Notice } from "../ui/notice.js";
import { Table } from "../ui/table.js";
import { Moves, work } from "./moves.js";
import { Placement, ShardMap, Topology } from "./pictures.js";
import {
  maxDetailedNodes,
  nodeState,
  useStatus,
  worstFirst,
  type Node,
  type Status,
} from "./status.js";
import { Zones } from "./zones.js";

const maxWarnings = 5;

/** The cluster's health, links, shards and nodes. */
export function Overview() {
  const query = useStatus();
  return (
    <Loaded query={query}>
      {(status) => {
        const { shards, edges = [] } = status;
        const warnings = status.summary ?? status.warnings ?? [];
        const nodes = [...status.nodes, ...edges].sort((a, b) =>
          byName(a.id, b.id),
        );
        return (
          <>
            <Facts
              large
              of={{
                Status: query.error ? (
                  "Unknown"
                ) : (
                  <span className={status.healthy ? "good" : "bad"}>
                    {status.healthy ? "Healthy" : "Unhealthy"}
                  </span>
                ),
                "Nodes up": `${nodes.filter((n) => n.up).length} of ${nodes.length}`,
                Sessions: count(nodes.reduce((sum, n) => sum + n.sessions, 0)),
                "Fullest disk": `${Math.round(100 * Math.max(...nodes.map((n) => n.disk_size_bytes && 1 - n.disk_free_bytes / n.disk_size_bytes)))}%`,
              }}
            />
            {warnings.length > 0 && (
              <Notice tone="warn">
                {warnings.slice(0, maxWarnings).map((text, i) => (
                  <p key={i}>{text}</p>
                ))}
                {warnings.length > maxWarnings &&
                  `And ${warnings.length - maxWarnings} more. `}
                <a href={link("doctor")}>See what to do</a>
              </Notice>
            )}
            {nodes.length > maxDetailedNodes && nodes.some((n) => n.zone) && (
              <Zones status={status} />
            )}
            <div className="columns">
              <Topology nodes={nodes} edges={edges} />
              <ShardMap shards={shards} />
            </div>
            {shards.some((s) => s.target) && <Moves status={status} />}
            <Nodes nodes={nodes} status={status} />
          </>
        );
      }}
    </Loaded>
  );
}

function Nodes({ nodes, status }: { nodes: Node[]; status: Status }) {
  const [filter, matches] = useFilter("Filter nodes");
  return (
    <Card
      title="Nodes"
      help={`As seen from ${status.seen_from}. Meta leader: ${status.meta.leader ?? "none"}.`}
      actions={
        <>
          {filter}
          <AddNode />
        </>
      }
    >
      <Table
        rows={worstFirst(
          nodes.filter((n) => matches(n.id, n.zone, n.http, n.state)),
          nodeState,
        )}
        empty="No node matches."
        columns={{
          Node: (n) => (
            <>
              <a href={link("metrics", { node: n.id })}>{n.id}</a>
              <small>
                {n.http}
                {n.zone && ` · ${n.zone}`}
              </small>
            </>
          ),
          State: (n) => (
            <Badge tone={nodeState(n).tone}>{nodeState(n).text}</Badge>
          ),
          Replicas: (n) =>
            status.edges?.includes(n) ? (
              "Edge node"
            ) : (
              <Placement node={n} shards={status.shards} />
            ),
          Disk: (n) =>
            n.disk_size_bytes ? (
              <>
                <progress
                  aria-label="Disk used"
                  max={n.disk_size_bytes}
                  value={n.disk_size_bytes - n.disk_free_bytes}
                />
                <small>{bytes(n.disk_free_bytes)} free</small>
              </>
            ) : (
              "–"
            ),
          Sessions: (n) => (n.up ? count(n.sessions) : "–"),
          Uptime: (n) => (n.up ? duration(n.uptime_ms / 1000) : "–"),
          Actions: (n) =>
            n.state === "draining" ? (
              <Action
                label="End drain"
                title={`End the drain of ${n.id}`}
                run={(api) =>
                  work(api, { do: "drain", node: n.id, cancel: true })
                }
              >
                <p>The node returns to service.</p>
              </Action>
            ) : (
              <Action
                label="Drain"
                title={`Drain ${n.id}`}
                kind="danger"
                run={(api) => work(api, { do: "drain", node: n.id })}
              >
                <p>
                  Its replicas and clients move to other nodes. Afterwards,{" "}
                  <code>quorate node remove</code> takes it out of the cluster.
                </p>
              </Action>
            ),
        }}
      />
    </Card>
  );
}

function AddNode() {
  return (
    <Action
      label="Add node"
      confirm="Create token"
      run={async (api, values) => {
        const { token } = await api.call<{ token: string }>(
          "POST",
          "/v1/cluster/tokens",
          { seconds: 3600, role: values("role") },
        );
        return <Secrets of={{ "Join token": token }} />;
      }}
    >
      <p>
        A join token admits one node within an hour. Pass it as{" "}
        <code>--join</code> on the new machine.
      </p>
      <Field label="Role" name="role" options={["storage", "edge"]} />
    </Action>
  );
}
