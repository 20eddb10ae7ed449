import { count, time } from "../format.js";
import { useQuery } from "../query.js";
import { ConversationLink } from "../support/links.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";
import { Settings } from "./settings.js";

interface Backlog {
  outlets: { name: string; late: number; letters: number; reason?: string }[];
  letters: {
    outlet: string;
    conversation: string;
    object?: string;
    hook?: string;
    after: number;
    upto: number;
    since: number;
    tries: number;
    reason: string;
  }[];
}

/** Event delivery: what is being retried, the dead letters, and the settings. */
export function Webhooks() {
  const query = useQuery<Backlog>("/v1/app/letters");
  return (
    <>
      <Loaded query={query}>
        {({ outlets, letters }) => {
          const total = outlets.reduce((sum, o) => sum + o.letters, 0);
          return (
            <>
              <Card title="Delivery">
                <Table
                  rows={outlets}
                  empty="Nothing has been delivered. Set events.webhook below to receive events."
                  columns={{
                    Sink: (o) => (
                      <>
                        {o.name}
                        <small>{o.reason}</small>
                      </>
                    ),
                    Retrying: (o) => count(o.late),
                    "Dead letters": (o) => count(o.letters),
                    Actions: (o) =>
                      o.late + o.letters > 0 && <Decide outlet={o.name} />,
                  }}
                />
              </Card>
              <Card
                title="Dead letters"
                help={`Events that your server did not accept.${total > letters.length ? ` These are ${count(letters.length)} of ${count(total)}.` : ""}`}
              >
                <Table
                  rows={letters}
                  empty="No dead letters."
                  columns={{
                    Since: (l) => time(l.since),
                    Sink: (l) => l.outlet,
                    Events: (l) =>
                      l.object ? (
                        `${l.hook} of ${l.object}`
                      ) : (
                        <>
                          {l.outlet === "people" ? (
                            "Events about people"
                          ) : (
                            <ConversationLink id={l.conversation} />
                          )}
                          <small>
                            offsets {l.after + 1}–{l.upto}
                          </small>
                        </>
                      ),
                    Reason: (l) => (
                      <>
                        {l.reason}
                        <small>Attempts: {l.tries}</small>
                      </>
                    ),
                    Actions: (l) =>
                      l.conversation && (
                        <Decide
                          outlet={l.outlet}
                          conversation={l.conversation}
                        />
                      ),
                  }}
                />
              </Card>
            </>
          );
        }}
      </Loaded>
      <Settings
        title="Webhook settings"
        names={/^events\.|^leancloud\.|\.webhook$/}
      />
    </>
  );
}

function Decide(scope: { outlet: string; conversation?: string }) {
  const which = `All dead letters of ${scope.outlet}${scope.conversation ? ` in ${scope.outlet === "people" ? "log" : "conversation"} ${scope.conversation}` : ""}`;
  return (
    <>
      <Action
        label="Retry"
        title="Retry dead letters"
        run={(api) =>
          api.call("POST", "/v1/app/letters", { ...scope, again: true })
        }
      >
        <p>{which} are delivered again.</p>
      </Action>
      <Action
        label="Drop"
        title="Drop dead letters"
        kind="danger"
        run={(api) =>
          api.call("POST", "/v1/app/letters", { ...scope, drop: true })
        }
      >
        <p>
          {which} are discarded, and your server never gets them. The messages
          stay.
        </p>
      </Action>
    </>
  );
}
