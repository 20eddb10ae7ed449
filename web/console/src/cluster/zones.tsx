import { byName, bytes, count } from "../format.js";
import { Card } from "../ui/card.js";
import { Badge, type Tone } from "../ui/notice.js";
import { Table } from "../ui/table.js";
import { worstFirst, type Node, type Status } from "./status.js";

interface Zone {
  name: string;
  nodes: Node[];
  edges: Node[];
  all: Node[];
}

const running = (nodes: Node[]) => nodes.filter((n) => n.up);

function toneOf(nodes: Node[]): Tone {
  const up = running(nodes).length;
  return up === nodes.length ? "good" : up ? "warn" : "bad";
}

function Up({ nodes }: { nodes: Node[] }) {
  if (!nodes.length) return "–";
  return (
    <Badge tone={toneOf(nodes)}>
      {running(nodes).length} of {nodes.length}
    </Badge>
  );
}

/** One row for each zone, those with nodes down first. */
export function Zones({ status }: { status: Status }) {
  const { nodes, edges = [], meta } = status;
  const names = new Set([...nodes, ...edges].map((n) => n.zone ?? ""));
  const zones = [...names].sort(byName).map((name) => {
    const inZone = (n: Node) => (n.zone ?? "") === name;
    const [own, ownEdges] = [nodes.filter(inZone), edges.filter(inZone)];
    return { name, nodes: own, edges: ownEdges, all: [...own, ...ownEdges] };
  });
  const sum = (of: Node[], field: "leads" | "sessions") =>
    count(of.reduce((total, n) => total + n[field], 0));
  return (
    <Card title="Zones">
      <Table<Zone>
        rows={worstFirst(zones, (z) => ({ tone: toneOf(z.all) }))}
        empty="No zones."
        columns={{
          Zone: (z) => z.name || "No zone",
          "Nodes up": (z) => <Up nodes={z.nodes} />,
          ...(edges.length > 0 && {
            "Edges up": (z: Zone) => <Up nodes={z.edges} />,
          }),
          "Meta voters": (z) =>
            z.nodes.filter((n) => meta.voters?.includes(n.id)).length,
          "Shards led": (z) => sum(z.nodes, "leads"),
          Sessions: (z) => sum(z.all, "sessions"),
          "Least disk free": (z) => {
            const free = running(z.nodes).map((n) => n.disk_free_bytes);
            return free.length ? bytes(Math.min(...free)) : "–";
          },
        }}
      />
    </Card>
  );
}
