import { url } from "../api.js";
import { byName, bytes, count, duration } from "../format.js";
import { useQuery } from "../query.js";
import { navigate, useRoute } from "../route.js";
import { Card } from "../ui/card.js";
import { Field } from "../ui/form.js";
import { Loaded, Missing } from "../ui/notice.js";
import { Plot } from "../ui/plot.js";
import type { Status } from "./status.js";

type Timed = "commands" | "queries" | "syncs";
interface Sample extends Record<
  Timed,
  { per_second: number; p50_ms: number; p99_ms: number }
> {
  time: number;
  sessions: number;
  cpu_cores: number;
  rss_bytes: number;
  peer_bytes_per_second: number;
}
interface Activity {
  step_seconds: number;
  samples: Sample[];
  missing?: string[];
}

/** Plots of rates and latencies, for the cluster or one node. */
export function Metrics() {
  const { node = "", window = "10m" } = useRoute().params;
  const status = useQuery<Status>("/v1/cluster/status").data;
  const query = useQuery<Activity>(
    url`/v1/cluster/activity?window=${window}&node=${node}`,
    { every: window === "10m" ? 5000 : 30_000 },
  );
  const nodes = [...(status?.nodes ?? []), ...(status?.edges ?? [])]
    .map((n) => n.id)
    .sort(byName);
  return (
    <>
      <div className="filters">
        <Field
          key={nodes.length}
          label="Node"
          defaultValue={node}
          options={[["", "All nodes"], ...nodes]}
          changed={(node) => navigate("metrics", { node, window })}
        />
        <Field
          label="Period"
          defaultValue={window}
          options={[
            ["10m", "Last 10 minutes"],
            ["1h", "Last hour"],
            ["24h", "Last day"],
          ]}
          changed={(window) => navigate("metrics", { node, window })}
        />
      </div>
      <Loaded query={query}>
        {(activity) => (
          <>
            <Missing nodes={activity.missing} />
            <Plots activity={activity} merged={!node} />
          </>
        )}
      </Loaded>
    </>
  );
}

function Plots({
  activity: { samples, step_seconds },
  merged,
}: {
  activity: Activity;
  merged: boolean;
}) {
  const [first, last] = [samples[0], samples.at(-1)];
  if (!first || !last)
    return (
      <p className="empty">
        No samples yet. A node takes one every {duration(step_seconds)}, from
        its start.
      </p>
    );
  const length = Math.min(
    120,
    Math.max(12, (last.time - first.time) / step_seconds + 1),
  );
  const times = Array.from(
    { length },
    (_, i) => last.time - (length - 1 - i) * step_seconds,
  );
  const byTime = new Map(samples.map((s) => [s.time, s]));
  const line = (value: (s: Sample) => number | null) =>
    times.map((t) => (byTime.has(t) ? value(byTime.get(t)!) : null));
  const latency = (title: string, of: Timed) => (
    <Card title={merged ? `${title}, slowest node` : title}>
      <Plot
        times={times}
        format={(ms) => `${count(ms)} ms`}
        series={{
          Median: line((s) => (s[of].per_second ? s[of].p50_ms : null)),
          p99: line((s) => (s[of].per_second ? s[of].p99_ms : null)),
        }}
      />
    </Card>
  );
  return (
    <div className="columns">
      <Card title="Requests per second">
        <Plot
          times={times}
          series={{
            Writes: line((s) => s.commands.per_second),
            Reads: line((s) => s.queries.per_second),
          }}
        />
      </Card>
      <Card title="Sessions">
        <Plot
          times={times}
          leastMax={4}
          series={{ Sessions: line((s) => s.sessions) }}
        />
      </Card>
      {latency("Write latency", "commands")}
      {latency("Read latency", "queries")}
      {latency("Disk sync latency", "syncs")}
      <Card title="Traffic between nodes">
        <Plot
          times={times}
          format={(n) => `${bytes(n)}/s`}
          series={{ Sent: line((s) => s.peer_bytes_per_second) }}
        />
      </Card>
      <Card title="CPU">
        <Plot times={times} series={{ Cores: line((s) => s.cpu_cores) }} />
      </Card>
      <Card title="Memory">
        <Plot
          times={times}
          format={bytes}
          series={{ Resident: line((s) => s.rss_bytes) }}
        />
      </Card>
    </div>
  );
}
