import { bytes, count } from "../format.js";
import { useQuery } from "../query.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field, useFilter } from "../ui/form.js";
import { Badge, Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";
import { Moves } from "./moves.js";
import { ShardCounts } from "./pictures.js";
import { replicaFault, shardState, useStatus, worstFirst } from "./status.js";

/** All shards, their moves, and the settings that cause those. */
export function Shards() {
  const [filter, matches] = useFilter("Filter shards");
  return (
    <>
      <Loaded query={useStatus()}>
        {(status) => (
          <>
            <Moves status={status} />
            <Card
              title="All shards"
              help={<ShardCounts shards={status.shards} />}
              actions={filter}
            >
              <Table
                rows={worstFirst(
                  status.shards.filter((s) =>
                    matches(s.id, s.voters, shardState(s).text),
                  ),
                  shardState,
                )}
                empty="No shard matches."
                columns={{
                  Shard: (s) => s.id,
                  State: (s) => (
                    <Badge tone={shardState(s).tone}>
                      {shardState(s).text}
                    </Badge>
                  ),
                  Slots: (s) => `${s.first_slot}–${s.last_slot}`,
                  Leader: (s) => s.leader ?? "–",
                  Replicas: (s) =>
                    s.voters.map((id) => {
                      const fault = replicaFault(s, id);
                      return (
                        <Badge key={id} tone={fault ? "bad" : "plain"}>
                          {id} {fault}
                        </Badge>
                      );
                    }),
                  Lag: (s) =>
                    count(Math.max(0, ...(s.replicas ?? []).map((r) => r.lag))),
                  "On disk": (s) => bytes(s.load.bytes),
                  "Writes/s": (s) => count(s.load.commands),
                }}
              />
            </Card>
          </>
        )}
      </Loaded>
      <ClusterSettings />
    </>
  );
}

function ClusterSettings() {
  const query = useQuery<{
    settings: { name: string; value: string; help: string }[];
  }>("/v1/cluster/settings");
  return (
    <Card title="Cluster settings">
      <Loaded query={query}>
        {({ settings }) => (
          <Table
            rows={settings}
            empty="No settings."
            columns={{
              Setting: (s) => (
                <>
                  <code>{s.name}</code>
                  <small>{s.help}</small>
                </>
              ),
              Value: (s) => <code>{s.value}</code>,
              Actions: (s) => (
                <Action
                  label="Edit"
                  title={`Set ${s.name}`}
                  confirm="Save"
                  run={(api, values) =>
                    api.call("PATCH", "/v1/cluster/settings", {
                      [s.name]: values("value"),
                    })
                  }
                >
                  <p>{s.help}</p>
                  <Field
                    label="Value"
                    name="value"
                    defaultValue={s.value}
                    help="An empty value restores the default."
                  />
                </Action>
              ),
            }}
          />
        )}
      </Loaded>
    </Card>
  );
}
