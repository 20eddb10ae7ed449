import { url } from "../api.js";
import { byName, jsonText, time } from "../format.js";
import { useQuery } from "../query.js";
import { navigate, queryString, useRoute } from "../route.js";
import { Card, Facts, JsonDetails } from "../ui/card.js";
import { Field, Form } from "../ui/form.js";
import { Loaded } from "../ui/notice.js";
import { pageSize, Table, useCursor } from "../ui/table.js";

type Schema = Record<string, { type: string }>;
type Row = { objectId: string; createdAt: string } & Record<string, unknown>;

const builtIn = ["objectId", "createdAt", "updatedAt"];
const operations = ["create", "find", "get", "update", "delete"];
/** The table shows this much. An object's JSON has the rest. */
const maxColumns = 20,
  maxCellLength = 120;

/** What the system classes of an app from LeanCloud allow without a rule, as in docs/leancloud/permissions.md. */
const systemDefaults: Record<string, string> = {
  _User: "Everybody",
  "_User.find": "Everybody, if users.search is on",
  "_User.update": "The account’s user",
  "_User.delete": "The account’s user",
  "_Role.find": "Everybody",
  "_Role.get": "Everybody",
  "_Role.update": "Everybody",
  "_Role.delete": "Everybody",
  "_File.create": "Everybody",
  "_File.get": "Everybody",
  "_File.find": "Everybody, if leanmessage.rest.open is on",
  "_Installation.create": "Everybody",
  "_Installation.get": "Everybody",
  "_Installation.update": "Everybody",
  _Conversation: "Everybody, if leanmessage.rest.open is on",
};

/** Who may perform an operation that has no rule. */
function defaultFor(name: string, op: string): string {
  if (name === "_File" && op === "update") return "Nobody";
  const moved =
    name.startsWith("_") &&
    (systemDefaults[`${name}.${op}`] ?? systemDefaults[name]);
  return moved
    ? `${moved} (default in an app from LeanCloud)`
    : "Master key only (default)";
}

/** Browses an app's LeanCloud classes, with their permissions. */
export function Classes() {
  const { params } = useRoute();
  return (
    <Loaded query={useQuery<Record<string, Schema>>("/1.1/schemas")}>
      {(schemas) => {
        const names = Object.keys(schemas).sort(
          (a, b) => +a.startsWith("_") - +b.startsWith("_") || byName(a, b),
        );
        const name = params.class ?? names[0]!;
        return (
          <>
            <Form
              className="filters"
              role="search"
              submit={(values) =>
                navigate("classes", { class: name, where: values("where") })
              }
            >
              <Field
                label="Class"
                defaultValue={name}
                options={[...new Set([...names, name])]}
                changed={(chosen) => navigate("classes", { class: chosen })}
              />
              <Field
                label="Where"
                name="where"
                className="mono"
                defaultValue={params.where}
                placeholder='{"likes": {"$gt": 10}}'
              />
              <button className="primary">Find</button>
            </Form>
            <Permissions name={name} />
            <Objects
              name={name}
              schema={schemas[name] ?? {}}
              where={params.where}
            />
          </>
        );
      }}
    </Loaded>
  );
}

function grantees(rule: unknown): string {
  return (
    Object.entries(rule ?? {})
      .filter(([, granted]) => granted === true)
      .map(([who]) =>
        who === "*"
          ? "Everybody"
          : who === "onlySignInUsers"
            ? "Signed-in users"
            : who,
      )
      .join(", ") || "Master key only"
  );
}

function Permissions({ name }: { name: string }) {
  const query = useQuery<{ results: Row[] }>(
    url`/1.1/classes/_Permission?where=${JSON.stringify({ objectId: name })}`,
  );
  return (
    <Card
      title="Permissions"
      help="What clients with the app key may do. Each object’s ACL applies too."
    >
      <Loaded query={query}>
        {({ results: [rules] }) => {
          const shown = new Map(
            operations.map((op) => [op, defaultFor(name, op)]),
          );
          for (const [key, rule] of Object.entries(rules ?? {}))
            if (!builtIn.includes(key))
              shown.set(
                key,
                operations.includes(key) ? grantees(rule) : jsonText(rule),
              );
          return <Facts of={Object.fromEntries(shown)} />;
        }}
      </Loaded>
    </Card>
  );
}

function Objects({
  name,
  schema,
  where,
}: {
  name: string;
  schema: Schema;
  where?: string;
}) {
  const [cursor, pager] = useCursor();
  const query = useQuery<{ results: Row[]; cursor?: string }>(
    url`/1.1/scan/classes/${name}?` +
      queryString({ where, cursor, limit: `${pageSize}`, returnACL: "true" }),
  );
  const columns = Object.entries(schema).filter(
    ([column]) => !builtIn.includes(column),
  );
  const cell = (column: string) => (row: Row) => {
    const text = jsonText(row[column]);
    return text.length > maxCellLength
      ? `${text.slice(0, maxCellLength)}…`
      : text;
  };
  return (
    <Card
      title="Objects"
      help={`${columns.length > maxColumns ? `The table shows ${maxColumns} of ${columns.length} columns. ` : ""}Select an id to see the whole object.`}
    >
      <Loaded query={query}>
        {({ results }) => (
          <Table
            rows={results}
            empty="No objects."
            columns={{
              objectId: (row) => (
                <JsonDetails summary={row.objectId} value={row} />
              ),
              ...Object.fromEntries(
                columns
                  .slice(0, maxColumns)
                  .map(([column, { type }]) => [
                    column === "ACL" ? column : `${column} · ${type}`,
                    cell(column),
                  ]),
              ),
              Created: (row) => time(row.createdAt),
            }}
          />
        )}
      </Loaded>
      {pager(query.data?.cursor)}
    </Card>
  );
}
