import { Fragment, useState } from "react";
import { count, enumWord, time } from "../format.js";
import {
  Content,
  fileIds,
  renewLinksMillis,
  type FileLinks,
  type Message,
  type Page,
} from "../moderation/content.js";
import { useQuery } from "../query.js";
import { Action } from "../ui/action.js";
import { Card, Facts, JsonDetails } from "../ui/card.js";
import { Loaded } from "../ui/notice.js";
import { pageSize, Table, useCursor } from "../ui/table.js";
import { Erase } from "./erase.js";
import { directChatUsers, UserLink, type Named } from "./links.js";

interface Info extends Named {
  kind?: string;
  creator?: string;
  created_millis?: string;
  last_seq?: string;
  policy?: object;
  properties?: object;
}

/** One conversation with its members and bans. Its messages are read only on request. */
export function Conversation({ id }: { id: string }) {
  const query = useQuery<Info>("/v1/get_conversation", {
    body: { conversation: id, members: 2 },
  });
  const users = query.data && directChatUsers(id, query.data);
  const [reading, setReading] = useState(false);
  return (
    <>
      <Card title="Details" actions={<Erase kind="conversation" id={id} />}>
        <Loaded query={query}>
          {(c) => (
            <>
              <Facts
                of={{
                  Name:
                    users?.map((user, i) => (
                      <Fragment key={user}>
                        {i > 0 && " and "}
                        <UserLink id={user} />
                      </Fragment>
                    )) ?? c.name,
                  Kind: users ? "direct chat" : enumWord(c.kind),
                  Creator: <UserLink id={c.creator} />,
                  Created: time(c.created_millis),
                  Members: count(c.member_count),
                  "Messages sent": count(c.last_seq),
                }}
              />
              <JsonDetails
                summary="Policy and properties"
                value={{ policy: c.policy, properties: c.properties }}
              />
            </>
          )}
        </Loaded>
      </Card>
      {query.data && (
        <>
          <Card
            title="Messages"
            help="The audit log records that you looked at them."
            actions={
              <button onClick={() => setReading(!reading)}>
                {reading ? "Hide messages" : "Show messages"}
              </button>
            }
          >
            {reading && <Messages conversation={id} />}
          </Card>
          <Members conversation={id} />
          <Bans conversation={id} />
        </>
      )}
    </>
  );
}

function Messages({ conversation }: { conversation: string }) {
  const [from_seq, pager] = useCursor();
  const query = useQuery<Page>("/v1/history", {
    body: { conversation, from_seq, limit: pageSize },
  });
  return (
    <>
      <Loaded query={query}>
        {({ messages }) => (
          <Table
            rows={messages}
            empty="No messages."
            columns={{
              Time: (m) => time(m.timestamp_millis),
              From: (m) => <UserLink id={m.from} />,
              Message: (m) => (
                <WithFiles conversation={conversation} message={m} />
              ),
              Actions: (m) => (
                <Recall conversation={conversation} message={m} />
              ),
            }}
          />
        )}
      </Loaded>
      {pager(query.data?.more ? query.data.next_seq : undefined)}
    </>
  );
}

interface MessageProps {
  conversation: string;
  message: Message;
}

function WithFiles({ conversation, message }: MessageProps) {
  const file_ids = fileIds(message);
  const query = useQuery<FileLinks>(
    file_ids.length ? "/v1/get_file_links" : "",
    {
      body: { conversation, file_ids },
      every: renewLinksMillis,
      partial: true,
    },
  );
  return file_ids.length && !query.error ? (
    <Loaded query={query}>
      {(files) => <Content message={message} attached={{ files }} />}
    </Loaded>
  ) : (
    <Content message={message} />
  );
}

/** The button that recalls a message, unless it is recalled. */
export function Recall({ conversation, message }: MessageProps) {
  return (
    !message.recalled && (
      <Action
        label="Recall"
        title="Recall the message for everyone"
        kind="danger"
        run={(api) =>
          api.call("POST", "/v1/recall_message", {
            conversation,
            id: message.id,
          })
        }
      >
        <p className="message" dir="auto">
          {message.text}
        </p>
      </Action>
    )
  );
}

function Members({ conversation }: { conversation: string }) {
  const [after, pager] = useCursor();
  const query = useQuery<{
    members?: {
      user: string;
      role?: string;
      nickname?: string;
      joined_millis?: string;
    }[];
    next?: string;
  }>("/v1/list_members", { body: { conversation, after, limit: pageSize } });
  return (
    <Card title="Members">
      <Loaded query={query}>
        {({ members }) => (
          <Table
            rows={members}
            empty="No members."
            columns={{
              User: (m) => (
                <>
                  <UserLink id={m.user} />
                  <small>{m.nickname}</small>
                </>
              ),
              Role: (m) => enumWord(m.role),
              Joined: (m) => time(m.joined_millis),
              Actions: ({ user }) => (
                <>
                  <Action
                    label="Remove"
                    title={`Remove ${user}`}
                    kind="danger"
                    run={(api) =>
                      api.call("POST", "/v1/remove_members", {
                        conversation,
                        users: [user],
                      })
                    }
                  >
                    <p>
                      They leave this conversation, and may return if its policy
                      allows that.
                    </p>
                  </Action>
                  <Action
                    label="Ban"
                    title={`Ban ${user} from this conversation`}
                    kind="danger"
                    run={(api) =>
                      api.call("POST", "/v1/ban", {
                        conversation,
                        users: [user],
                      })
                    }
                  >
                    <p>
                      They leave it, and cannot return until the ban is lifted.
                    </p>
                  </Action>
                </>
              ),
            }}
          />
        )}
      </Loaded>
      {pager(query.data?.next)}
    </Card>
  );
}

function Bans({ conversation }: { conversation: string }) {
  const [after, pager] = useCursor();
  const query = useQuery<{
    bans?: { user: string; reason?: string; until_millis?: string }[];
    next?: string;
  }>("/v1/list_bans", { body: { conversation, after, limit: pageSize } });
  return (
    <Card title="Bans">
      <Loaded query={query}>
        {({ bans }) => (
          <Table
            rows={bans}
            empty="Nobody is banned."
            columns={{
              User: (b) => (
                <>
                  <UserLink id={b.user} />
                  <small>{b.reason}</small>
                </>
              ),
              Until: (b) =>
                b.until_millis ? time(b.until_millis) : "It is lifted",
              Actions: ({ user }) => (
                <Action
                  label="Lift ban"
                  title={`Lift the ban of ${user}`}
                  run={(api) =>
                    api.call("POST", "/v1/ban", {
                      conversation,
                      users: [user],
                      lift: true,
                    })
                  }
                >
                  <p>They can join or be added again.</p>
                </Action>
              ),
            }}
          />
        )}
      </Loaded>
      {pager(query.data?.next)}
    </Card>
  );
}
