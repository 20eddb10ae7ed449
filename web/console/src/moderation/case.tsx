import { useState, type ReactNode } from "react";
import { url, type Api } from "../api.js";
import { time } from "../format.js";
import { useQuery } from "../query.js";
import { link } from "../route.js";
import { useIdentity } from "../session.js";
import { ConversationName, UserLink, type Named } from "../support/links.js";
import { Action } from "../ui/action.js";
import { JsonDetails } from "../ui/card.js";
import { Field, type Values } from "../ui/form.js";
import { Badge, Loaded } from "../ui/notice.js";
import { ban, BanFields, type User } from "./ban.js";
import {
  Attachment,
  Content,
  renewLinksMillis,
  Sender,
  Transcript,
  type Attached,
  type Page,
} from "./content.js";
import { reset, ResetFields } from "./reset.js";

/** One report of a message, a user or a group. */
export interface Report {
  id: string;
  by?: string;
  reason?: string;
  words?: string[];
  at: number;
  conversation: string;
  message: {
    id: string;
    from: string;
    editor?: string;
    text: string;
    timestamp: number;
    files?: string[];
  };
  /** Set if a user is reported, and not a message. */
  user?: { id: string; name?: string; avatar?: string; status?: string };
  /** Set if a group is reported. `message.from` is then its owner. */
  group?: { name?: string; properties?: Record<string, unknown> };
  decision?: { verdict: Verdict; by: string; at: number; note?: string };
}
type Verdict = "keep" | "remove";

interface Evidence extends Attached {
  conversation?: Named;
  reported: Page;
  answered?: Page;
  context?: Page;
}

const shownReporters = 5;

/** A reported message, user or group, with its reports and the decision. */
export function Case({ reports }: { reports: [Report, ...Report[]] }) {
  const [report] = reports;
  const more = reports.slice(shownReporters);
  return (
    <article className="case">
      <div>
        {report.user ? (
          <ReportedUser user={report.user} />
        ) : report.group ? (
          <ReportedGroup report={report} />
        ) : (
          <ReportedMessage report={report} />
        )}
      </div>
      <div>
        <Reporters reports={reports.slice(0, shownReporters)} />
        {more.length > 0 && (
          <details>
            <summary>{more.length} more</summary>
            <Reporters reports={more} />
          </details>
        )}
        <Decision report={report} />
      </div>
    </article>
  );
}

function ReportedUser({ user }: { user: NonNullable<Report["user"]> }) {
  return (
    <>
      <small>
        Profile of <UserLink id={user.id} />
      </small>
      <div className="content">
        <p className="message" dir="auto">
          {user.name ?? <span className="muted">No name</span>}
        </p>
        {user.status && (
          <p className="message" dir="auto">
            <Badge>Status</Badge> {user.status}
          </p>
        )}
        {user.avatar && (
          <Attachment kind="image" media={{ url: user.avatar }} />
        )}
      </div>
    </>
  );
}

function ReportedGroup({ report }: { report: Report }) {
  const { name, properties } = report.group!;
  const { avatar, announcement, description } = properties ?? {};
  const owner = report.message.from;
  return (
    <>
      <small>
        Group <bdi className="id">{report.conversation}</bdi>
        {owner && (
          <>
            , owned by <UserLink id={owner} />
          </>
        )}
      </small>
      <div className="content">
        {[name, description, announcement].map(
          (text, i) =>
            typeof text === "string" && (
              <p key={i} className="message" dir="auto">
                {text}
              </p>
            ),
        )}
        {typeof avatar === "string" && (
          <Attachment kind="image" media={{ url: avatar }} />
        )}
        {properties && <JsonDetails summary="Properties" value={properties} />}
      </div>
    </>
  );
}

function ReportedMessage({ report }: { report: Report }) {
  const { conversation: id, message } = report;
  const { moderator } = useIdentity();
  const [inContext, setInContext] = useState(false);
  const query = useQuery<Evidence>(url`/v1/app/reports/${report.id}`, {
    every: message.files && renewLinksMillis,
    unchanging: true,
  });
  const sender = useQuery<User>(
    message.from && url`/v1/users/${message.from}`,
    { unchanging: true },
  ).data;
  const copy = query.data?.reported.messages![0];
  const name = <ConversationName id={id} of={query.data?.conversation} />;
  return (
    <>
      <small>
        <Sender
          id={message.from}
          {...(copy?.sender ?? { name: sender?.name })}
        />{" "}
        in{" "}
        {moderator ? name : <a href={link("conversations", { id })}>{name}</a>}{" "}
        · {time(message.timestamp)}
        {message.editor && (
          <>
            {" · edited by "}
            <UserLink id={message.editor} />
          </>
        )}
      </small>
      <Loaded query={query}>
        {(evidence) => (
          <>
            {(copy!.reply ?? copy!.thread) && <Answered evidence={evidence} />}
            <Content message={copy!} attached={evidence} />
          </>
        )}
      </Loaded>
      <details onToggle={(event) => setInContext(event.currentTarget.open)}>
        <summary className="muted">Messages around it</summary>
        {inContext && <Context report={report} />}
      </details>
    </>
  );
}

function Answered({ evidence }: { evidence: Evidence }) {
  const { messages } = evidence.answered ?? {};
  return (
    <div>
      <small>In reply to</small>
      {messages ? (
        <Transcript messages={messages} attached={evidence} />
      ) : (
        <p className="muted">A message that was deleted, or is private.</p>
      )}
    </div>
  );
}

function Context({ report }: { report: Report }) {
  const query = useQuery<Evidence>(
    url`/v1/app/reports/${report.id}?context=true`,
    { every: renewLinksMillis },
  );
  return (
    <Loaded query={query}>
      {(evidence) =>
        evidence.context?.messages ? (
          <Transcript
            messages={evidence.context.messages}
            attached={evidence}
            reported={report.message.id}
          />
        ) : (
          <p>The messages were deleted.</p>
        )
      }
    </Loaded>
  );
}

function Reporters({ reports }: { reports: Report[] }) {
  return reports.map((r) => (
    <div key={r.id}>
      <small>
        Reported by{" "}
        {r.by ? <UserLink id={r.by} /> : r.words ? "a word list" : "the app"} ·{" "}
        {time(r.at)}
      </small>
      <p className="message" dir="auto">
        {r.words?.join(", ") ?? r.reason}
      </p>
    </div>
  ));
}

function wordsFor({ user, group, conversation }: Report, verdict: Verdict) {
  if (user ?? group) {
    const label = verdict === "remove" ? "Uphold" : "Dismiss";
    return {
      label,
      title: `${label} the reports of ${user?.id ?? conversation}`,
    };
  }
  return verdict === "remove"
    ? { label: "Remove", title: "Remove the message for everyone" }
    : { label: "Keep", title: "Keep the message" };
}

function Decision({ report }: { report: Report }) {
  const { decision, message, user, group } = report;
  const by = useIdentity().name;
  if (decision)
    return (
      <div>
        <Badge tone={decision.verdict === "remove" ? "bad" : "plain"}>
          {wordsFor(report, decision.verdict).label.toLowerCase()}
        </Badge>{" "}
        by {decision.by} <span className="muted">· {time(decision.at)}</span>
        <p className="message" dir="auto">
          {decision.note}
        </p>
      </div>
    );
  const decide = (verdict: Verdict) => async (api: Api, values: Values) => {
    await api.call("POST", url`/v1/app/reports/${report.id}`, {
      verdict,
      by,
      note: values("note") || values("reason"),
      all: true,
    });
    if (user) await reset(api, user.id, values);
  };
  const upholding = user ? (
    <ResetFields reported={user} />
  ) : (
    group && (
      <p>
        The group loses its name, avatar, description and announcement, and
        leaves the directory. Its members and messages stay.
      </p>
    )
  );
  // After another member's edit, the words are not the sender's.
  const author = message.editor ?? message.from;
  return (
    <div className="verdicts">
      {(["keep", "remove"] as const).map((verdict) => (
        <Action
          key={verdict}
          {...wordsFor(report, verdict)}
          kind={verdict === "remove" ? "danger" : undefined}
          run={decide(verdict)}
        >
          {message.text && (
            <p className="content message" dir="auto">
              {message.text}
            </p>
          )}
          {verdict === "remove" && upholding}
          <p>
            This closes all {user ? "reports of this profile" : "its reports"},
            and bans nobody.
          </p>
          <Field
            label="Note"
            name="note"
            help="Optional, for other moderators."
          />
        </Action>
      ))}
      {author && (
        <UpholdAndBan
          user={author}
          words={wordsFor(report, "remove")}
          uphold={decide("remove")}
        >
          {upholding}
        </UpholdAndBan>
      )}
    </div>
  );
}

/** It offers no second ban, which could shorten the first. */
function UpholdAndBan({
  user,
  words,
  uphold,
  children,
}: {
  user: string;
  words: { label: string; title: string };
  uphold: (api: Api, values: Values) => Promise<void>;
  children: ReactNode;
}) {
  const { data } = useQuery<User>(url`/v1/users/${user}`);
  if (data?.banned) return <Badge tone="bad">already banned</Badge>;
  return (
    <Action
      label={`${words.label} and ban`}
      title={`${words.title}, and ban ${user}`}
      kind="danger"
      run={async (api, values) => {
        await uphold(api, values); // it fails if a colleague has kept the message
        return ban(api, user, values);
      }}
    >
      {children}
      <BanFields user={user} />
    </Action>
  );
}
