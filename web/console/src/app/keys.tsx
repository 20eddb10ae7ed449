import { url } from "../api.js";
import { time } from "../format.js";
import { useQuery } from "../query.js";
import { useApi } from "../session.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field, Secrets } from "../ui/form.js";
import { Badge, Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";

interface Key {
  id: string;
  master: boolean;
  signing?: boolean;
  begins: string;
  created_at?: string;
  present: boolean;
}

/** Rotates the keys of an app. */
export function Keys() {
  const query = useQuery<{ keys: Key[] }>("/v1/app/keys");
  return (
    <Card
      title="App keys"
      help={
        <>
          The app’s id is <code>{useApi().app}</code>. To rotate a key, create a
          new one, deploy it, and revoke the old one.
        </>
      }
      actions={
        <Action
          label="New key"
          kind="primary"
          confirm="Create"
          run={async (api, values) => {
            const { key } = await api.call<{ key: string }>(
              "POST",
              "/v1/app/keys",
              {
                master: values("kind") === "master",
                signing: values("kind") === "signing",
              },
            );
            return <Secrets of={{ Key: key }} />;
          }}
        >
          <Field
            label="Kind"
            name="kind"
            options={[
              ["signing", "Signing key: only signs access tokens"],
              ["app", "App key"],
              ["master", "Master key: full control of the app"],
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
              Kind: (k) =>
                k.master ? "Master key" : k.signing ? "Signing key" : "App key",
              Key: (k) => (k.begins ? <code>{k.begins}…</code> : "Hidden"),
              ID: (k) => <code>{k.id}</code>,
              Created: (k) =>
                k.created_at ? time(k.created_at) : "With the app",
              State: (k) => (
                <Badge tone={k.present ? "good" : "warn"}>
                  {k.present ? "newest" : "older, still valid"}
                </Badge>
              ),
              Actions: (k) =>
                (k.signing ||
                  keys.some(
                    (other) =>
                      other !== k &&
                      !other.signing &&
                      other.master === k.master,
                  )) && (
                  <Action
                    label="Revoke"
                    title={`Revoke key ${k.id}`}
                    kind="danger"
                    run={(api) => api.call("DELETE", url`/v1/app/keys/${k.id}`)}
                  >
                    <p>
                      Servers and command line profiles that use it are refused.
                      The tokens that it signed stop working, and their sessions
                      end.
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
