import { useState } from "react";
import type { Api } from "../api.js";
import { useQuery } from "../query.js";
import type { App } from "../session.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field, Secrets, useFilter } from "../ui/form.js";
import { Badge, Loaded, Notice } from "../ui/notice.js";
import { Table } from "../ui/table.js";

interface Setting {
  name: string;
  default: string;
  values: string;
  help: string;
}

/** All settings of an app, except the versions of its word lists. */
export function AppSettings() {
  return <Settings title="App settings" names={/^(?!moderation\.)/} />;
}

/** The settings whose names match, with their values and explanations. */
export function Settings({ title, names }: { title: string; names: RegExp }) {
  const known = useQuery<{ settings: Setting[] }>("/v1/app/settings");
  const app = useQuery<App>("/v1/app", { every: 10_000 });
  const [filter, matches] = useFilter("Filter settings");
  const [onlySet, setOnlySet] = useState(false);
  return (
    <Card
      title={title}
      actions={
        <>
          <label>
            <input
              type="checkbox"
              onChange={(e) => setOnlySet(e.target.checked)}
            />{" "}
            Only those set
          </label>
          {filter}
        </>
      }
    >
      <Shortened app={app.data} />
      <Loaded query={known}>
        {({ settings }) => (
          <Loaded query={app}>
            {({ settings: set }) => (
              <Table
                rows={settings.filter(
                  (s) =>
                    names.test(s.name) &&
                    matches(s.name, s.help) &&
                    (!onlySet || set[s.name]),
                )}
                empty="No setting matches."
                columns={{
                  Setting: (s) => (
                    <>
                      <code>{s.name}</code>
                      <small>{s.help}</small>
                    </>
                  ),
                  Value: (s) => (
                    <>
                      <code>
                        {set[s.name] === "(set)"
                          ? "••••••"
                          : (set[s.name] ?? s.default)}
                      </code>{" "}
                      {set[s.name] && <Badge>set</Badge>}
                    </>
                  ),
                  Actions: (s) => <Edit setting={s} value={set[s.name]} />,
                }}
              />
            )}
          </Loaded>
        )}
      </Loaded>
    </Card>
  );
}

/** Says what a shorter limit deletes, and until when it can be undone. */
function Shortened({ app }: { app?: App }) {
  return app?.shortened?.map(({ setting, summary }) => (
    <Notice key={setting} tone="warn">
      Warning: {summary}.
    </Notice>
  ));
}

/** Changes a setting, and returns what the operator must see of that. */
async function change(api: Api, name: string, value: string) {
  const app = await api.call<App>("PATCH", "/v1/app", {
    settings: { [name]: value },
  });
  if (app.event_secret)
    return <Secrets of={{ "Event secret": app.event_secret }} />;
  return app.shortened && <Shortened app={app} />;
}

function Edit({ setting, value }: { setting: Setting; value?: string }) {
  const { name, help, values: allowed } = setting;
  const secret = name.endsWith(".secret");
  const current = value ?? setting.default;
  const choices = /^[\w-]+(, [\w-]+)+$/.test(allowed)
    ? allowed.split(", ")
    : [];
  // A new value of these can delete messages.
  const typeToConfirm = ["messages.retention", "leanmessage.idle"].includes(
    name,
  )
    ? name
    : undefined;
  return (
    <>
      {value && (
        <Action
          label="Reset"
          title={`Reset ${name}`}
          typeToConfirm={typeToConfirm}
          run={(api) => change(api, name, "")}
        >
          <p>{help}</p>
          <p>
            The default is <code>{setting.default}</code>.
          </p>
        </Action>
      )}
      <Action
        label="Edit"
        title={`Set ${name}`}
        confirm="Save"
        typeToConfirm={typeToConfirm}
        run={(api, values) => change(api, name, values("value"))}
      >
        <p>{help}</p>
        <Field
          label="Value"
          name="value"
          required
          type={secret ? "password" : "text"}
          autoComplete={secret ? "new-password" : "off"}
          defaultValue={secret ? "" : current}
          options={choices.includes(current) ? choices : undefined}
          rows={
            name.endsWith(".body") || current.includes("\n") ? 8 : undefined
          }
          help={`Values: ${allowed}. Default: ${setting.default}.`}
        />
      </Action>
    </>
  );
}
