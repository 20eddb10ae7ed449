import { byName, count } from "../format.js";
import { Card } from "../ui/card.js";
import { Badge } from "../ui/notice.js";
import {
  maxDetailedNodes,
  nodeState,
  replicaFault,
  shardState,
  type Node,
  type Shard,
} from "./status.js";

/** More labels than this would overlap on a large ring. */
const maxLabels = 8;

const shorten = (name: string) =>
  name.length > 12 ? `…${name.slice(-11)}` : name;
const anchor = (dx: number) =>
  dx > 0.2 ? "start" : dx < -0.2 ? "end" : "middle";

/**
 * The nodes on a ring, with the links between them. Edge nodes are squares. A large ring is sorted by
 * zone and has only the faulty links. It names the nodes with a problem if those are few, or else the zones.
 */
export function Topology({ nodes, edges }: { nodes: Node[]; edges: Node[] }) {
  const detailed = nodes.length <= maxDetailedNodes;
  const radius = Math.min(18, 260 / nodes.length);
  const ring = detailed
    ? nodes
    : nodes.toSorted((a, b) => byName(a.zone ?? "", b.zone ?? ""));
  const points = ring.map((node, i) => {
    const angle = (2 * Math.PI * i) / nodes.length;
    const [dx, dy] = [Math.sin(angle), -Math.cos(angle)];
    return {
      node,
      dx,
      dy,
      x: 140 * dx,
      y: nodes.length === 1 ? 0 : 90 * dy + (nodes.length === 3 ? 25 : 0),
    };
  });
  const fault = (from: Node, to: Node) =>
    from.link_faults?.find((f) => f.peer === to.id);
  const links = points.flatMap((a, i) =>
    points.slice(i + 1).flatMap((b) => {
      if (edges.includes(a.node) && edges.includes(b.node)) return [];
      const running = a.node.up && b.node.up;
      const cut = fault(a.node, b.node) ?? fault(b.node, a.node);
      const state =
        running && !cut ? "direct" : running && cut?.via ? "relayed" : "cut";
      return detailed || (running && cut)
        ? [{ a, b, state, text: `${a.node.id} – ${b.node.id}: ${state}` }]
        : [];
    }),
  );
  const faulty = links.filter((l) => l.state !== "direct");
  const troubled = new Set([
    ...nodes.filter((n) => nodeState(n).tone !== "good"),
    ...faulty.flatMap((l) => [l.a.node, l.b.node]),
  ]);
  const few = troubled.size <= maxLabels;
  const zones = [...new Set(nodes.flatMap((n) => n.zone ?? []))];
  const zoneLabels =
    detailed || (few && troubled.size > 0) || zones.length > maxLabels
      ? []
      : zones.map((zone) => {
          const arc = points.filter((p) => p.node.zone === zone);
          return { zone, ...arc[Math.floor(arc.length / 2)]! };
        });
  return (
    <Card
      title="Links"
      help={
        detailed
          ? "Each node shows how many shards it leads."
          : "Only faulty links between running nodes are drawn."
      }
    >
      <svg
        className={detailed ? "topology" : "topology dense"}
        viewBox="-250 -132 500 264"
        role="img"
        aria-label={`${nodes.length} nodes, ${faulty.length} faulty links. ${faulty
          .slice(0, 10)
          .map((l) => l.text)
          .join(". ")}`}
      >
        {links.map(({ a, b, state, text }) => (
          <line
            key={text}
            className={state}
            x1={a.x}
            y1={a.y}
            x2={b.x}
            y2={b.y}
          >
            <title>{text}</title>
          </line>
        ))}
        {points.map(({ node, x, y, dx, dy }) => {
          const { text, tone } = nodeState(node);
          const named = detailed || (few && troubled.has(node));
          return (
            <g
              key={node.id}
              className={tone}
              transform={`translate(${x} ${y})`}
            >
              <title>{`${node.id}: ${text}`}</title>
              <rect
                transform={named && radius < 6 ? "scale(2)" : undefined}
                x={-radius}
                y={-radius}
                width={2 * radius}
                height={2 * radius}
                rx={edges.includes(node) ? radius / 5 : radius}
              />
              {detailed && (
                <text textAnchor="middle">{node.up ? node.leads : "×"}</text>
              )}
              {named && (
                <text
                  x={dx * (radius + 9)}
                  y={dy * (radius + 12)}
                  textAnchor={anchor(dx)}
                >
                  {shorten(node.id)}
                </text>
              )}
            </g>
          );
        })}
        {zoneLabels.map(({ zone, x, y, dx, dy }) => (
          <text
            key={zone}
            x={x + dx * (radius + 9)}
            y={y + dy * (radius + 12)}
            textAnchor={anchor(dx)}
          >
            {shorten(zone)}
          </text>
        ))}
      </svg>
      <p className="legend">
        {["direct", "relayed", "cut"].map((state) => (
          <span key={state}>
            <svg width="22" height="8" aria-hidden>
              <line className={state} x2="22" y1="4" y2="4" />
            </svg>{" "}
            {state}
          </span>
        ))}
      </p>
    </Card>
  );
}

/** One tile for each shard, coloured by its state. */
export function ShardMap({ shards }: { shards: Shard[] }) {
  const detailed = shards.length <= 12;
  return (
    <Card title="Shards and leaders" help="In the order of their slots.">
      <div className={detailed ? "tiles" : "tiles dense"}>
        {shards
          .toSorted((a, b) => a.first_slot - b.first_slot)
          .map((s) => (
            <div
              key={s.id}
              className={shardState(s).tone}
              title={`Shard ${s.id}: ${shardState(s).text}, leader ${s.leader ?? "none"}`}
            >
              {detailed && (
                <>
                  <strong>Shard {s.id}</strong>
                  <Replicas shard={s} />
                </>
              )}
            </div>
          ))}
      </div>
      <p className="legend">
        <ShardCounts shards={shards} />
      </p>
    </Card>
  );
}

/** How many shards are in each state. */
export function ShardCounts({ shards }: { shards: Shard[] }) {
  const states = shards.map(shardState);
  return [...new Map(states.map((s) => [s.text, s.tone]))].map(
    ([text, tone]) => (
      <Badge key={text} tone={tone}>
        {count(states.filter((s) => s.text === text).length)} {text}
      </Badge>
    ),
  );
}

/** The slots of which a node has replicas. Those that it leads are solid. */
export function Placement({ node, shards }: { node: Node; shards: Shard[] }) {
  const held = shards.filter((s) => s.voters.includes(node.id));
  return (
    <>
      <svg
        className="placement"
        viewBox="0 0 65536 1"
        preserveAspectRatio="none"
        aria-hidden
      >
        {held.map((s) => (
          <rect
            key={s.id}
            x={s.first_slot}
            width={Math.max(400, s.last_slot - s.first_slot - 600)}
            height="1"
            opacity={s.leader === node.id ? 1 : 0.25}
          />
        ))}
      </svg>
      <small>
        leads {node.leads} of {held.length}
      </small>
    </>
  );
}

function Replicas({ shard }: { shard: Shard }) {
  return shard.voters.map((id) => {
    const role =
      replicaFault(shard, id) ?? (id === shard.leader ? "leader" : "follower");
    return (
      <span key={id} className={`replica ${role}`}>
        {id} {role}
      </span>
    );
  });
}
