import { url } from "../api.js";
import { useQuery } from "../query.js";
import { link } from "../route.js";
import type { App } from "../session.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field, Secrets, useFilter } from "../ui/form.js";
import { Badge, Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";

/** Lists, creates and deletes apps. */
export function Apps() {
  const query = useQuery<{ apps: App[] }>("/v1/apps", { every: 10_000 });
  const [filter, matches] = useFilter("Filter apps");
  return (
    <Card
      title="All apps"
      help="Each app has its own users, conversations and keys."
      actions={
        <>
          {filter}
          <Action
            label="New app"
            kind="primary"
            confirm="Create"
            run={async (api, values) => {
              const app = await api.call<{
                id: string;
                key: string;
                master_key: string;
              }>("POST", "/v1/apps", { name: values("name") });
              return (
                <Secrets
                  of={{
                    "App id": app.id,
                    "App key": app.key,
                    "Master key": app.master_key,
                  }}
                />
              );
            }}
          >
            <Field label="Name" name="name" required />
          </Action>
        </>
      }
    >
      <Loaded query={query}>
        {({ apps }) => (
          <Table
            rows={apps.filter((a) => matches(a.id, a.name))}
            empty="No app matches."
            columns={{
              Name: (a) =>
                a.state ? (
                  a.name
                ) : (
                  <a href={link("usage", { app: a.id })}>{a.name || a.id}</a>
                ),
              ID: (a) => <code>{a.id}</code>,
              State: (a) => (
                <>
                  <Badge tone={a.state ? "warn" : "good"}>
                    {a.state ?? "active"}
                  </Badge>
                  {a.operator && <Badge>operator app</Badge>}
                </>
              ),
              Actions: (a) =>
                !a.operator &&
                a.state !== "deleting" && (
                  <Action
                    label="Delete"
                    title={`Delete ${a.name || a.id}`}
                    kind="danger"
                    typeToConfirm={a.id}
                    run={(api) => api.call("DELETE", url`/v1/apps/${a.id}`)}
                  >
                    <p>
                      Its keys stop working at once, and all its users, messages
                      and files are deleted. Only a backup brings them back.
                    </p>
                  </Action>
                ),
            }}
          />
        )}
      </Loaded>
    </Card>
  );
}
