import type { ReactNode } from "react";
import { url } from "../api.js";
import { count } from "../format.js";
import { useQuery } from "../query.js";
import { link, useRoute } from "../route.js";
import { Card } from "../ui/card.js";
import { Loaded } from "../ui/notice.js";
import { useCursor } from "../ui/table.js";
import { Case, type Report } from "./case.js";

const casesPerPage = 10;
/** More are read than shown, to find the other reports of the same messages. */
const reportsPerRead = 200;

/** The queue of reported messages, users and groups, and past decisions. */
export function Reports() {
  const decided = !!useRoute().params.decided;
  return (
    <ReportList
      title={decided ? "Decided" : "Waiting for review"}
      decided={decided}
      actions={
        <a href={link("reports", decided ? {} : { decided: "true" })}>
          {decided ? "Show the queue" : "Show decided"}
        </a>
      }
    />
  );
}

/** Groups the reports that show the same version of a message or profile, and have the same decision. */
function casesOf(reports: Report[]): [Report, ...Report[]][] {
  const cases = new Map<string, [Report, ...Report[]]>();
  for (const report of reports) {
    const { conversation, message, user, group, decision } = report;
    const key = JSON.stringify([
      [conversation, message, user, group],
      [decision?.verdict, decision?.by, decision?.note],
    ]);
    const known = cases.get(key);
    if (known) known.push(report);
    else cases.set(key, [report]);
  }
  return [...cases.values()];
}

/** Pending or decided reports, about everybody or one user. */
export function ReportList({
  title,
  decided = false,
  user = "",
  actions,
}: {
  title: string;
  decided?: boolean;
  user?: string;
  actions?: ReactNode;
}) {
  const [skip = 0, pager] = useCursor<number>();
  const query = useQuery<{ reports: Report[]; count: number }>(
    url`/v1/app/reports?decided=${decided}&user=${user}&limit=${reportsPerRead}&skip=${skip}`,
  );
  const { reports = [], count: total = 0 } = query.data ?? {};
  const cases = casesOf(reports);
  const following = cases[casesPerPage]?.[0];
  const next = skip + (following ? reports.indexOf(following) : reports.length);
  return (
    <Card
      title={title}
      help={total > 0 && `Reports: ${count(total)}.`}
      actions={actions}
    >
      <Loaded query={query}>
        {() =>
          cases.length ? (
            cases
              .slice(0, casesPerPage)
              .map((group) => <Case key={group[0].id} reports={group} />)
          ) : (
            <p className="empty">No reports.</p>
          )
        }
      </Loaded>
      {pager(next < total ? next : undefined)}
    </Card>
  );
}
