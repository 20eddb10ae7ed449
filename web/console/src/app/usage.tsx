import { bytes, count } from "../format.js";
import { useQuery, type Query } from "../query.js";
import type { App } from "../session.js";
import { Card, Facts } from "../ui/card.js";
import { Loaded, Missing } from "../ui/notice.js";
import { Plot } from "../ui/plot.js";
import { Settings } from "./settings.js";

interface Stats {
  days: { day: string; active_users: number; messages?: number }[];
}

/** What an app uses, and its quotas and rate limits. */
export function Usage() {
  const usage = useQuery<{
    sessions: number;
    storage_bytes?: number;
    missing?: string[];
  }>("/v1/app/usage", { every: 10_000 });
  const stats = useQuery<Stats>("/v1/app/stats", { every: 60_000 });
  const messages = useQuery<Stats>("/v1/app/stats?messages=true"); // too costly to poll
  const settings = useQuery<App>("/v1/app").data?.settings;
  const quota = (name: string) =>
    settings && (
      <small>
        {(settings[name] ?? "0") === "0"
          ? "No quota"
          : `Quota: ${settings[name]}`}
      </small>
    );
  return (
    <>
      <Loaded query={usage}>
        {({ sessions, storage_bytes, missing }) => (
          <>
            <Missing nodes={missing} />
            <Facts
              large
              of={{
                "Active users today":
                  stats.data && count(stats.data.days[0]?.active_users),
                "Messages today":
                  messages.data && count(messages.data.days[0]?.messages),
                Sessions: (
                  <>
                    {count(sessions)}
                    {quota("quota.sessions")}
                  </>
                ),
                Storage:
                  storage_bytes === undefined ? (
                    <>
                      –<small>Measured while quota.storage is set</small>
                    </>
                  ) : (
                    <>
                      {bytes(storage_bytes)}
                      {quota("quota.storage")}
                    </>
                  ),
              }}
            />
          </>
        )}
      </Loaded>
      <div className="columns">
        <Card
          title="Daily active users"
          help="Users who signed in on each UTC day."
        >
          <Daily query={stats} label="Users" field="active_users" />
        </Card>
        <Card
          title="Daily messages"
          help="Without deleted conversations, and days past retention."
        >
          <Daily query={messages} label="Messages" field="messages" />
        </Card>
      </div>
      <Settings title="Quotas and rate limits" names={/^(quota|rate)\./} />
    </>
  );
}

function Daily({
  query,
  label,
  field,
}: {
  query: Query<Stats>;
  label: string;
  field: "active_users" | "messages";
}) {
  return (
    <Loaded query={query}>
      {({ days }) => (
        <Plot
          daily
          leastMax={4}
          times={days.map((d) => Date.parse(d.day) / 1000).reverse()}
          series={{ [label]: days.map((d) => d[field] ?? 0).reverse() }}
        />
      )}
    </Loaded>
  );
}
