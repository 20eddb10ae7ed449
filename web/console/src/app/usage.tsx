import { bytes, count } from "../format.js";
import { useQuery } from "../query.js";
import type { App } from "../session.js";
import { Card, Facts } from "../ui/card.js";
import { Loaded, Missing } from "../ui/notice.js";
import { Plot } from "../ui/plot.js";
import { Settings } from "./settings.js";

/** What an app uses, and its quotas and rate limits. */
export function Usage() {
  const usage = useQuery<{
    sessions: number;
    storage_bytes?: number;
    missing?: string[];
  }>("/v1/app/usage", { every: 10_000 });
  const stats = useQuery<{ days: { day: string; active_users: number }[] }>(
    "/v1/app/stats",
    { every: 60_000 },
  );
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
      <Card
        title="Daily active users"
        help="Users who signed in on each UTC day."
      >
        <Loaded query={stats}>
          {({ days }) => (
            <Plot
              daily
              leastMax={4}
              times={days.map((d) => Date.parse(d.day) / 1000).reverse()}
              series={{ Users: days.map((d) => d.active_users).reverse() }}
            />
          )}
        </Loaded>
      </Card>
      <Settings title="Quotas and rate limits" names={/^(quota|rate)\./} />
    </>
  );
}
