import { url } from "../api.js";
import { enumWord, jsonText, time } from "../format.js";
import { useQuery } from "../query.js";
import { navigate, useRoute } from "../route.js";
import { Action } from "../ui/action.js";
import { Card, Facts, JsonDetails } from "../ui/card.js";
import { Field, Form } from "../ui/form.js";
import { Badge, Loaded } from "../ui/notice.js";
import { pageSize, Table, useCursor } from "../ui/table.js";
import { Erase } from "./erase.js";
import { ConversationLink, UserLink } from "./links.js";

interface Person {
  profile?: { name?: string; properties?: object };
  presence?: { online?: string; seen_millis?: string };
}
interface Device {
  name: string;
  platform?: string;
  agent?: string;
  connected?: boolean;
  last_login_millis?: string;
}

/** Finds a user, and shows their profile, devices and conversations. */
export function Users() {
  const { id } = useRoute().params;
  return (
    <>
      <Form
        className="filters"
        role="search"
        submit={(values) => navigate("users", { id: values("id") })}
      >
        <Field label="User" name="id" defaultValue={id} required />
        <button className="primary">Find</button>
      </Form>
      {id ? (
        <>
          <Accounts text={id} />
          <Profile user={id} />
          <Devices user={id} />
          <Memberships user={id} />
        </>
      ) : (
        <p className="card empty">
          Enter a user id, or the username, e-mail address or phone number of a
          LeanCloud account.
        </p>
      )}
    </>
  );
}

function Accounts({ text }: { text: string }) {
  const where = JSON.stringify({
    $or: ["objectId", "username", "email", "mobilePhoneNumber"].map(
      (column) => ({ [column]: text }),
    ),
  });
  const query = useQuery<{
    results: ({ objectId: string } & Record<string, unknown>)[];
  }>(url`/1.1/classes/_User?where=${where}`);
  return (
    <Loaded query={query}>
      {({ results }) =>
        results.length > 0 && (
          <Card
            title="Matching accounts"
            help="Select an account’s user id to manage it. The cards below treat what you typed as a user id."
          >
            <Table
              rows={results}
              empty=""
              columns={{
                "User id": (a) => <UserLink id={a.objectId} />,
                Username: (a) => jsonText(a.username),
                "E-mail": (a) => jsonText(a.email),
                Phone: (a) => jsonText(a.mobilePhoneNumber),
              }}
            />
          </Card>
        )
      }
    </Loaded>
  );
}

function Profile({ user }: { user: string }) {
  const banPath = url`/v1/users/${user}/ban`;
  const ban = useQuery<{ banned: boolean }>(banPath);
  const query = useQuery<{ people?: Person[] }>("/v1/get_people", {
    body: { users: [user] },
  });
  return (
    <Card
      title="Profile"
      actions={
        <>
          <Action
            label="Sign out everywhere"
            title={`Sign out ${user}`}
            run={(api) => api.call("POST", "/v1/kick_user", { user })}
          >
            <p>All their sessions end. They can sign in again.</p>
          </Action>
          {ban.data &&
            (ban.data.banned ? (
              <Action
                label="Lift ban"
                title={`Lift the ban of ${user}`}
                run={(api) => api.call("DELETE", banPath)}
              >
                <p>They can sign in again.</p>
              </Action>
            ) : (
              <Action
                label="Ban"
                title={`Ban ${user}`}
                kind="danger"
                run={(api) => api.call("PUT", banPath)}
              >
                <p>
                  Their sessions end, and they cannot sign in until the ban is
                  lifted. Their messages stay.
                </p>
              </Action>
            ))}
          <Erase kind="user" id={user} />
        </>
      }
    >
      <Loaded query={query}>
        {({ people }) => {
          const { profile, presence } = people?.[0] ?? {};
          return (
            <>
              <Facts
                of={{
                  ID: user,
                  Name: profile?.name,
                  Online: enumWord(presence?.online) || "unknown",
                  "Last seen": time(presence?.seen_millis),
                  Access: (
                    <Loaded query={ban}>
                      {({ banned }) => (
                        <Badge tone={banned ? "bad" : "good"}>
                          {banned ? "banned" : "allowed"}
                        </Badge>
                      )}
                    </Loaded>
                  ),
                }}
              />
              {profile?.properties && (
                <JsonDetails summary="Properties" value={profile.properties} />
              )}
            </>
          );
        }}
      </Loaded>
    </Card>
  );
}

function Devices({ user }: { user: string }) {
  const query = useQuery<{ devices?: Device[] }>("/v1/list_devices", {
    body: { user },
  });
  return (
    <Card title="Devices">
      <Loaded query={query}>
        {({ devices }) => (
          <Table
            rows={devices}
            empty="No named device is signed in."
            columns={{
              Device: (d) => (
                <>
                  {d.name}
                  <small>{d.agent}</small>
                </>
              ),
              Platform: (d) => d.platform ?? "–",
              State: (d) => (
                <Badge tone={d.connected ? "good" : "plain"}>
                  {d.connected ? "connected" : "offline"}
                </Badge>
              ),
              "Last sign-in": (d) => time(d.last_login_millis),
              Actions: (d) => (
                <Action
                  label="Sign out"
                  title={`Sign out ${d.name}`}
                  kind="danger"
                  run={(api) =>
                    api.call("POST", "/v1/sign_out", { user, device: d.name })
                  }
                >
                  <p>
                    The device’s tokens stop working, and it gets no more push
                    notifications.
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

/** Uses list_conversations, because list_chats would also read the last messages. */
function Memberships({ user }: { user: string }) {
  const [after, pager] = useCursor();
  const query = useQuery<{
    memberships?: { conversation: string; joined_millis?: string }[];
    next?: string;
  }>("/v1/list_conversations", { user, body: { after, limit: pageSize } });
  return (
    <Card title="Member of">
      <Loaded query={query}>
        {({ memberships }) => (
          <Table
            rows={memberships}
            empty="No conversations."
            columns={{
              Conversation: (m) => <ConversationLink id={m.conversation} />,
              ID: (m) => <code className="id">{m.conversation}</code>,
              Joined: (m) => time(m.joined_millis),
            }}
          />
        )}
      </Loaded>
      {pager(query.data?.next)}
    </Card>
  );
}
