import type { Node, Shard, Status } from "../../console/src/cluster/status.js";

/** Grows a real status to 100 nodes and 1,000 shards. n77 is down, n5–n40 is relayed, n44 has a quarantined replica, and shard 500 moves. */
export function largeStatus(real: Status): Status {
  const nodes = Array.from({ length: 100 }, (_, i): Node => ({
    ...real.nodes[0]!,
    id: `n${i + 1}`,
    leads: 10,
  }));
  Object.assign(nodes[76]!, { up: false, state: "down", leads: 0 });
  nodes[4]!.link_faults = [{ peer: "n40", via: "n6" }];
  const shards = Array.from({ length: 1000 }, (_, i): Shard => {
    const voters = [0, 33, 66].map((step) => nodes[(i + step) % 100]!.id);
    const running = voters.filter((id) => id !== "n77");
    return {
      ...real.shards[0]!,
      id: i + 1,
      first_slot: 65 * i,
      last_slot: 65 * i + 64,
      voters,
      leader: running[0],
      healthy: running.length === 3,
      replicas: running.map((node) => ({ node, applied: 5000, lag: 0 })),
    };
  });
  const moving = shards[499]!;
  moving.target = ["n2", ...moving.voters.slice(1)];
  moving.replicas!.push({
    node: "n2",
    applied: 3800,
    lag: 1200,
    no_vote: true,
  });
  shards[10]!.replicas![1]!.out_of_service = true;
  return { ...real, healthy: false, nodes, shards };
}

/** Deals the nodes of a large status to three zones, and takes zone "b" down. */
export function withZoneDown(large: Status): Status {
  const nodes = large.nodes.map((node, i): Node => {
    const zone = ["a", "b", "c"][i % 3]!;
    const state = zone === "b" ? "down" : "up";
    const up = state === "up";
    return { ...node, zone, state, up, leads: up ? 15 : 0, link_faults: [] };
  });
  const shards = large.shards.map((shard, i): Shard => {
    const voters = [0, 1, 2].map((step) => nodes[(i + step) % 99]!);
    const running = voters.filter((n) => n.up).map((n) => n.id);
    return {
      ...shard,
      voters: voters.map((n) => n.id),
      leader: running[0],
      target: undefined,
      healthy: false,
      replicas: running.map((node) => ({ node, applied: 5000, lag: 0 })),
    };
  });
  const down = nodes.filter((n) => !n.up);
  return {
    ...large,
    nodes,
    shards,
    warnings: down.map((n) => `node ${n.id} has not responded in time`),
    summary: [
      'zone "b" is down with all its 33 nodes (n2: node n2 has not responded in time)',
      '1000 shards (1, 2, 3 and 997 more) still work, without the replicas on all 33 nodes of zone "b"',
    ],
  };
}
