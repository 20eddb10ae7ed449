import { useState } from "react";
import { time } from "../format.js";
import { useQuery } from "../query.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field } from "../ui/form.js";
import { Loaded } from "../ui/notice.js";
import { Table } from "../ui/table.js";
import { Settings } from "./settings.js";

/** The required fields of each service's credentials, as in docs/guides/push.md. */
const templates: Record<string, object> = {
  apns: { key: "", key_id: "", team_id: "", topic: "" },
  fcm: { service_account: {} },
  webpush: { private_key: "", contact: "" },
  huawei: { app_id: "", app_secret: "" },
  harmony: { service_account: {} },
  honor: { app_id: "", client_id: "", client_secret: "" },
  xiaomi: { app_secret: "", package: "" },
  oppo: { app_key: "", master_secret: "" },
  vivo: { app_id: "", app_key: "", app_secret: "" },
  meizu: { app_id: "", app_secret: "" },
  webhook: { url: "", secret: "" },
};

const servicePath = (...names: string[]) =>
  `/v1/app/push/${names.filter(Boolean).map(encodeURIComponent).join("/")}`;

/** An app's push credentials, a test notification, and the push settings. */
export function Push() {
  const query = useQuery<{ services: { name: string; set: number }[] | null }>(
    "/v1/app/push",
  );
  return (
    <>
      <Card
        title="Push services"
        actions={
          <>
            <TestPush />
            <Action
              label="Set credentials"
              kind="primary"
              confirm="Save"
              run={(api, values) =>
                api.call(
                  "PUT",
                  servicePath(values("service"), values("profile")),
                  JSON.parse(values("credentials")),
                )
              }
            >
              <Credentials />
            </Action>
          </>
        }
      >
        <Loaded query={query}>
          {({ services }) => (
            <Table
              rows={services}
              empty="No push service is set up, so offline users get no notifications."
              columns={{
                Service: (s) => s.name,
                Updated: (s) => time(s.set),
                Actions: (s) => (
                  <Action
                    label="Delete"
                    title={`Delete the credentials of ${s.name}`}
                    kind="danger"
                    run={(api) =>
                      api.call("DELETE", servicePath(...s.name.split("/")))
                    }
                  >
                    <p>
                      They cannot be read back. Notifications queued for this
                      service are dropped.
                    </p>
                  </Action>
                ),
              }}
            />
          )}
        </Loaded>
      </Card>
      <Settings title="Push settings" names={/^push\./} />
    </>
  );
}

function Credentials() {
  const [service, setService] = useState("apns");
  return (
    <>
      <Field
        label="Service"
        name="service"
        options={Object.keys(templates)}
        changed={setService}
      />
      <Field
        label="Profile"
        name="profile"
        help="Optional: only for the devices that name this profile."
      />
      <Field
        key={service}
        label="Credentials"
        name="credentials"
        rows={7}
        required
        defaultValue={JSON.stringify(templates[service], null, 2)}
        help="JSON. It replaces the service’s current credentials, and is never shown again."
      />
    </>
  );
}

function TestPush() {
  return (
    <Action
      label="Send a test"
      confirm="Send"
      run={async (api, values) => {
        const { devices } = await api.call<{
          devices:
            | {
                device: string;
                service?: string;
                outcome: string;
                reason?: string;
              }[]
            | null;
        }>("POST", "/v1/app/push", {
          user: values("user"),
          text: values("text"),
        });
        return (
          <Table
            rows={devices}
            empty="This user has no device with a push token."
            columns={{
              Device: (d) => d.device,
              Service: (d) => d.service,
              Outcome: (d) => (
                <>
                  {d.outcome}
                  <small>{d.reason}</small>
                </>
              ),
            }}
          />
        );
      }}
    >
      <Field
        label="User id"
        name="user"
        required
        help="All their devices get the notification."
      />
      <Field label="Text" name="text" defaultValue="This is a test." />
    </Action>
  );
}
