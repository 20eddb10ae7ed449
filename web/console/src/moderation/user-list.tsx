import { time } from "../format.js";
import { useQuery } from "../query.js";
import { navigate, queryString, useRoute } from "../route.js";
import { UserLink } from "../support/links.js";
import { Card } from "../ui/card.js";
import { Field, Form } from "../ui/form.js";
import { Loaded } from "../ui/notice.js";
import { pageSize, Table, useCursor } from "../ui/table.js";
import { Access, BanActions, type User } from "./ban.js";

/** The users who are banned from the app. */
export function Bans() {
  return (
    <>
      <UserSearch />
      <UserList banned />
    </>
  );
}

/** The box that filters a page's {@link UserList}. */
export function UserSearch() {
  const { page, params } = useRoute();
  return (
    <Form
      className="filters"
      role="search"
      submit={(values) => navigate(page, { query: values("query") })}
    >
      <Field label="Name or id" name="query" defaultValue={params.query} />
      <button className="primary">Find</button>
    </Form>
  );
}

/** The app's users, in the order of their ids. */
export function UserList({ banned = false }: { banned?: boolean }) {
  const { query } = useRoute().params;
  const [after, pager] = useCursor();
  const list = useQuery<{ users: User[]; next?: string }>(
    `/v1/users?${queryString({ query, after, banned: `${banned}`, limit: `${pageSize}` })}`,
  );
  return (
    <Card
      title={query ? "Matches" : banned ? "Banned users" : "All users"}
      help={
        query && (
          <>
            Or open the user with the id <UserLink id={query} />.
          </>
        )
      }
    >
      <Loaded query={list}>
        {({ users }) => (
          <Table
            rows={users}
            empty={banned && !query ? "Nobody is banned." : "No users."}
            columns={{
              User: (u) => (
                <>
                  <UserLink id={u.id} />
                  <small>{u.name && <bdi className="id">{u.name}</bdi>}</small>
                </>
              ),
              "Last seen": (u) => time(u.seen),
              Access: (u) => <Access user={u} />,
              Actions: (u) => <BanActions user={u} />,
            }}
          />
        )}
      </Loaded>
      {pager(list.data?.next)}
    </Card>
  );
}
