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
  /** Set if a user is reported, and not a message. */
  user?: { id: string; name?: string; avatar?: string };
  decision?: { verdict: string; by: string; note?: string };
}

/** The queue of reported messages and users, and past decisions. */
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
              Subject: (r) => <Subject report={r} />,
              "Reported by": (r) => (
                <>
                  {r.by ? (
                    <UserLink id={r.by} />
                  ) : r.words ? (
                    "Word list"
                  ) : (
                    "The app"
                  )}
                  <small>
                    <bdi className="id">{r.words?.join(", ") ?? r.reason}</bdi>
                  </small>
                </>
              ),
              [decided ? "Decision" : "Actions"]: (r) =>
                r.decision ? (
                  <>
                    <Badge>
                      {verdictOf(
                        r,
                        r.decision.verdict === "remove",
                      ).label.toLowerCase()}
                    </Badge>{" "}
                    by {r.decision.by}
                    <small>
                      <bdi className="id">{r.decision.note}</bdi>
                    </small>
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

function Subject({
  report: { user, message, conversation },
}: {
  report: Report;
}) {
  return user ? (
    <>
      <Badge>user</Badge> <UserLink id={user.id} />
      <small className="message" dir="auto">
        {[user.name, user.avatar].filter(Boolean).join("\n")}
      </small>
    </>
  ) : (
    <>
      <p className="message" dir="auto">
        {message.text || "(no text)"}
      </p>
      <small>
        <UserLink id={message.from} /> in <ConversationLink id={conversation} />
      </small>
    </>
  );
}

function verdictOf(
  { user }: Report,
  remove?: boolean,
): { label: string; title: string } {
  if (user) {
    const label = remove ? "Uphold" : "Dismiss";
    return { label, title: `${label} the report of ${user.id}` };
  }
  return remove
    ? { label: "Remove", title: "Remove the message for everyone" }
    : { label: "Keep", title: "Keep the message" };
}

function Verdict({ report, remove }: { report: Report; remove?: boolean }) {
  const by = useIdentity().name;
  return (
    <Action
      {...verdictOf(report, remove)}
      kind={remove ? "danger" : undefined}
      run={(api, values) =>
        api.call("POST", url`/v1/app/reports/${report.id}`, {
          verdict: remove ? "remove" : "keep",
          by,
          note: values("note"),
        })
      }
    >
      {report.user ? (
        <p>This only closes the report. To ban the user, open their page.</p>
      ) : (
        <p className="message" dir="auto">
          {report.message.text}
        </p>
      )}
      <Field label="Note" name="note" help="Optional, for other moderators." />
    </Action>
  );
}
