import { useQuery, type Query } from "../query.js";
import type { Tone } from "../ui/notice.js";

/** The response of GET /v1/cluster/status. */
export interface Status {
  cluster: string;
  healthy: boolean;
  seen_from: string;
  warnings?: string[];
  /** The warnings and the unhealthy nodes and shards, grouped by cause and zone. */
  summary?: string[];
  nodes: Node[];
  edges?: Node[];
  shards: Shard[];
  meta: { leader?: string; voters?: string[] };
}

/** A storage node or an edge node. */
export interface Node {
  id: string;
  up: boolean;
  state: string;
  zone?: string;
  http: string;
  url?: string;
  sessions: number;
  leads: number;
  storage_full: boolean;
  disk_free_bytes: number;
  disk_size_bytes: number;
  uptime_ms: number;
  link_faults?: { peer: string; via?: string }[];
}

/** A shard. `replicas` are those that answered, and `target` is set while it moves. */
export interface Shard {
  id: number;
  since?: number;
  first_slot: number;
  last_slot: number;
  leader?: string;
  healthy: boolean;
  chains: string;
  voters: string[];
  target?: string[];
  replicas:
    | {
        node: string;
        applied: number;
        lag: number;
        no_vote?: boolean;
        out_of_service?: boolean;
      }[]
    | null;
  load: { bytes: number; commands: number };
}

/** Above this many nodes, the overview shows zones, and not every node and link. */
export const maxDetailedNodes = 12;

/** Polls the status of the cluster. */
export const useStatus = (): Query<Status> =>
  useQuery("/v1/cluster/status", { every: 3000 });

/** A state in words, with its colour. */
export interface State {
  text: string;
  tone: Tone;
}

/** Returns the state of a node. */
export function nodeState(node: Node): State {
  if (!node.up)
    return {
      text: node.state === "down" ? "down" : `down, ${node.state}`,
      tone: "bad",
    };
  if (node.storage_full) return { text: "disk full", tone: "bad" };
  return { text: node.state, tone: node.state === "up" ? "good" : "warn" };
}

/** Returns the state of a shard. */
export function shardState(shard: Shard): State {
  if (!shard.leader) return { text: "no leader", tone: "bad" };
  if (shard.chains === "forked") return { text: "forked", tone: "bad" };
  if (!shard.healthy) return { text: "under-replicated", tone: "warn" };
  return shard.target
    ? { text: "moving", tone: "plain" }
    : { text: "healthy", tone: "good" };
}

/** Says why a voter's replica does not count towards the quorum. Undefined if it does. */
export function replicaFault(shard: Shard, node: string): string | undefined {
  const replica = shard.replicas?.find((r) => r.node === node);
  if (!replica) return "missing";
  if (replica.out_of_service) return "quarantined";
  return replica.no_vote ? "non-voting" : undefined;
}

/** Sorts problems first, so that they are on a long list's first page. */
export function worstFirst<T>(
  rows: T[],
  state: (row: T) => { tone: Tone },
): T[] {
  const rank = (row: T) =>
    ["bad", "warn", "plain", "good"].indexOf(state(row).tone);
  return rows.toSorted((a, b) => rank(a) - rank(b));
}
