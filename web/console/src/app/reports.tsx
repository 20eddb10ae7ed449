import { url } from "../api.js";
import { count, time } from "../format.js";
import { useQuery } from "../query.js";
import { link, useRoute } from "../route.js";
import { useIdentity } from "../session.js";
import { ConversationLink, UserLink } from "../support/links.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field } from "../ui/form.js";
import { Badge, Loaded } from "../ui/notice.js";
import { pageSize, Table, useCursor } from "../ui/table.js";

interface Report {
  id: string;
  by?: string;
  reason?: string;
  words?: string[];
  at: number;
  conversation: string;
  message: { from: string; text: string };
  decision?: { verdict: string; by: string; note?: string };
}

/** The queue of reported messages, and past decisions. */
export function Reports() {
  const decided = !!useRoute().params.decided;
  const [skip = 0, pager] = useCursor<number>();
  const query = useQuery<{ reports: Report[] | null; count: number }>(
    url`/v1/app/reports?decided=${decided}&limit=${pageSize}&skip=${skip}`,
  );
  return (
    <Card
      title={decided ? "Decided" : "Waiting for review"}
      help={query.data && `Reports: ${count(query.data.count)}.`}
      actions={
        <a href={link("reports", decided ? {} : { decided: "true" })}>
          {decided ? "Show the queue" : "Show decided"}
        </a>
      }
    >
      <Loaded query={query}>
        {({ reports }) => (
          <Table
            rows={reports}
            empty="No reports."
            columns={{
              Time: (r) => time(r.at),
              Message: (r) => (
                <>
                  <p className="message" dir="auto">
                    {r.message.text || "(no text)"}
                  </p>
                  <small>
                    <UserLink id={r.message.from} /> in{" "}
                    <ConversationLink id={r.conversation} />
                  </small>
                </>
              ),
              "Reported by": (r) => (
                <>
                  {r.by ? (
                    <UserLink id={r.by} />
                  ) : r.words ? (
                    "Word list"
                  ) : (
                    "The app"
                  )}
                  <small>{r.words?.join(", ") ?? r.reason}</small>
                </>
              ),
              [decided ? "Decision" : "Actions"]: (r) =>
                r.decision ? (
                  <>
                    <Badge>{r.decision.verdict}</Badge> by {r.decision.by}
                    <small>{r.decision.note}</small>
                  </>
                ) : (
                  <>
                    <Verdict report={r} />
                    <Verdict report={r} remove />
                  </>
                ),
            }}
          />
        )}
      </Loaded>
      {pager(
        skip + pageSize < (query.data?.count ?? 0)
          ? skip + pageSize
          : undefined,
      )}
    </Card>
  );
}

function Verdict({ report, remove }: { report: Report; remove?: boolean }) {
  const by = useIdentity().name;
  return (
    <Action
      label={remove ? "Remove" : "Keep"}
      title={remove ? "Remove the message for everyone" : "Keep the message"}
      kind={remove ? "danger" : undefined}
      run={(api, values) =>
        api.call("POST", url`/v1/app/reports/${report.id}`, {
          verdict: remove ? "remove" : "keep",
          by,
          note: values("note"),
        })
      }
    >
      <p className="message" dir="auto">
        {report.message.text}
      </p>
      <Field label="Note" name="note" help="Optional, for other moderators." />
    </Action>
  );
}
