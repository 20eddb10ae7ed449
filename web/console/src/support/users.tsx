import { url } from "../api.js";
import { enumWord, jsonText, time } from "../format.js";
import { Access, BanActions, type User } from "../moderation/ban.js";
import { ReportList } from "../moderation/reports.js";
import { ResetAction } from "../moderation/reset.js";
import { UserList, UserSearch } from "../moderation/user-list.js";
import { useQuery } from "../query.js";
import { useRoute } from "../route.js";
import { useIdentity } from "../session.js";
import { Action } from "../ui/action.js";
import { Card, Facts, JsonDetails } from "../ui/card.js";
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

/** Lists users, or shows one with their reports. Moderators see no accounts, devices or conversations. */
export function Users() {
  const { id, query: text = id } = useRoute().params;
  const { moderator } = useIdentity();
  return (
    <>
      <UserSearch />
      {text && !moderator && <Accounts text={text} />}
      {id ? (
        <>
          <Profile user={id} />
          <ReportList title="Pending reports" user={id} />
          <ReportList title="Earlier reports" user={id} decided />
          {!moderator && (
            <>
              <Devices user={id} />
              <Memberships user={id} />
            </>
          )}
        </>
      ) : (
        <UserList />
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
            help="Select an account’s user id to manage it."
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
  const { moderator } = useIdentity();
  const query = useQuery<User>(url`/v1/users/${user}`);
  const { profile, presence } =
    useQuery<{ people?: Person[] }>(moderator ? "" : "/v1/get_people", {
      body: { users: [user] },
    }).data?.people?.[0] ?? {};
  return (
    <Card
      title="Profile"
      actions={
        <>
          {query.data && <BanActions user={query.data} />}
          <ResetAction user={user} />
          {!moderator && (
            <>
              <Action
                label="Sign out everywhere"
                title={`Sign out ${user}`}
                run={(api) => api.call("POST", "/v1/kick_user", { user })}
              >
                <p>All their sessions end. They can sign in again.</p>
              </Action>
              <Erase kind="user" id={user} />
            </>
          )}
        </>
      }
    >
      <Loaded query={query}>
        {(summary) => (
          <Facts
            of={{
              ID: user,
              Name: summary.name ?? profile?.name,
              ...(!moderator && {
                Online: enumWord(presence?.online) || "unknown",
              }),
              "Last seen": time(summary.seen ?? presence?.seen_millis),
              Access: <Access user={summary} />,
            }}
          />
        )}
      </Loaded>
      {profile?.properties && (
        <JsonDetails summary="Properties" value={profile.properties} />
      )}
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
