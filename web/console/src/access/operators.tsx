import { Api, url } from "../api.js";
import { time } from "../format.js";
import { useQuery } from "../query.js";
import { link } from "../route.js";
import { appLabel, useIdentity, type App } from "../session.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field, Secrets } from "../ui/form.js";
import { Badge, Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";

interface Key {
  name: string;
  read_only?: boolean;
  moderates?: string;
  /** Set for a session of single sign-on. */
  subject?: string;
  created: string;
  created_by: string;
  expires?: string;
}

/** Returns a link for a day. It has a key of its own, which signing out revokes. A failure must not lose the new key. */
function signInLink(key: string): Promise<string> {
  return new Api(key)
    .call<{ key: string }>("POST", "/v1/operator/links", {})
    .then(
      (made) => new URL(`#key=${made.key}`, location.href).href,
      (error: Error) => `None was created: ${error.message}`,
    );
}

/** Lists, creates and revokes operator keys. */
export function Operators() {
  const me = useIdentity();
  const query = useQuery<{ keys: Key[] }>("/v1/operator/keys");
  const apps = useApps();
  return (
    <Card
      title="Keys"
      help="Give each person their own key, so that the audit log names them."
      actions={
        <Action
          label="New key"
          kind="primary"
          confirm="Create"
          run={async (api, values) => {
            const { key } = await api.call<{ key: string }>(
              "POST",
              "/v1/operator/keys",
              {
                name: values("name"),
                read_only: values("access") === "read",
                moderates: /^moderates (.*)/s.exec(values("access"))?.[1],
                seconds: Number(values("days")) * 86400,
              },
            );
            return (
              <Secrets
                of={{ Key: key, "Sign-in link": await signInLink(key) }}
              />
            );
          }}
        >
          <Field
            label="Name"
            name="name"
            required
            help="Letters, digits and . _ @ -"
          />
          <AccessField />
          <Field
            label="Expires"
            name="days"
            options={[
              ["0", "Never"],
              ["1", "In a day"],
              ["30", "In 30 days"],
              ["365", "In a year"],
            ]}
          />
        </Action>
      }
    >
      <Loaded query={query}>
        {({ keys }) => (
          <Table
            rows={keys}
            empty="No keys."
            columns={{
              Name: (k) => (
                <>
                  <a href={link("audit", { actor: k.name })}>{k.name}</a>{" "}
                  {k.name === me.name && <Badge>you</Badge>}
                </>
              ),
              Access: (k) =>
                [
                  k.moderates && moderatorOf(k.moderates, apps),
                  k.read_only && "Read-only",
                ]
                  .filter(Boolean)
                  .join(", ") || "Full",
              Created: (k) => (
                <>
                  {time(k.created)}
                  <small>by {k.created_by}</small>
                </>
              ),
              Expires: (k) => (k.expires ? time(k.expires) : "Never"),
              Actions: (k) => (
                <Action
                  label="Revoke"
                  title={`Revoke the key ${k.name}`}
                  kind="danger"
                  run={(api) =>
                    api.call("DELETE", url`/v1/operator/keys/${k.name}`)
                  }
                >
                  <p>
                    {k.name === me.name
                      ? "This is your own key. You are signed out at once."
                      : k.subject
                        ? "All of this person’s sessions end. They can sign in again while the identity provider lets them."
                        : "Whoever uses it is signed out at once."}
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

const useApps = () => useQuery<{ apps: App[] }>("/v1/apps").data?.apps ?? [];

function moderatorOf(id: string, apps: App[]): string {
  const app = apps.find((a) => a.id === id);
  return `Moderator of ${app ? appLabel(app, apps) : id}`;
}

function AccessField() {
  const apps = useApps();
  return (
    <Field
      label="Access"
      name="access"
      options={[
        ["read", "Read-only"],
        ["full", "Full"],
        ...apps
          .filter((a) => !a.state)
          .map((a): [string, string] => [
            `moderates ${a.id}`,
            moderatorOf(a.id, apps),
          ]),
      ]}
      help="A moderator handles only one app’s reports and bans. The other keys can read the messages of all apps."
    />
  );
}
