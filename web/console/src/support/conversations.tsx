import { jsonText, time } from "../format.js";
import { useQuery } from "../query.js";
import { navigate, queryString, useRoute } from "../route.js";
import { Card } from "../ui/card.js";
import { Field, Form } from "../ui/form.js";
import { Loaded } from "../ui/notice.js";
import { pageSize, Table, useCursor } from "../ui/table.js";
import { Conversation } from "./conversation.js";
import { ConversationLink, UserLink } from "./links.js";

/** Finds a conversation by its id or name. A direct chat's names are the ids of its users. */
export function Conversations() {
  const { id, name } = useRoute().params;
  return (
    <>
      <Form
        className="filters"
        role="search"
        submit={(values) =>
          navigate("conversations", { [values("by")]: values("text") })
        }
      >
        <Field
          label="Find by"
          name="by"
          defaultValue={id ? "id" : "name"}
          options={[
            ["name", "Name"],
            ["id", "ID"],
          ]}
        />
        <Field label="Name or id" name="text" defaultValue={id ?? name} />
        <button className="primary">Find</button>
      </Form>
      {id ? <Conversation id={id} /> : <Matches name={name} />}
    </>
  );
}

function Matches({ name }: { name?: string }) {
  const [cursor, pager] = useCursor();
  const where =
    name &&
    JSON.stringify({
      $or: [
        {
          name: {
            $regex: name.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"),
            $options: "i",
          },
        },
        { m: name, objectId: { $regex: "^~" } },
        { m: name, unique: true, name: { $in: ["", null] } },
      ],
    });
  const query = useQuery<{
    results: {
      objectId: string;
      name?: unknown;
      c?: string;
      createdAt: string;
    }[];
    cursor?: string;
  }>(
    `/1.2/rtm/all-conversations?${queryString({ where, cursor, order: "-createdAt", keys: "name,c,createdAt", limit: `${pageSize}` })}`,
  );
  return (
    <Card title={name ? "Matches" : "Newest conversations"}>
      <Loaded query={query}>
        {({ results }) => (
          <Table
            rows={results}
            empty="No conversations."
            columns={{
              Name: (c) => (
                <ConversationLink
                  id={c.objectId}
                  name={jsonText(c.name ?? "")}
                />
              ),
              ID: (c) => <code className="id">{c.objectId}</code>,
              Creator: (c) => <UserLink id={c.c} />,
              Created: (c) => time(c.createdAt),
            }}
          />
        )}
      </Loaded>
      {pager(query.data?.cursor)}
    </Card>
  );
}
