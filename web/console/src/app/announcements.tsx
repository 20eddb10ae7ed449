import { useState } from "react";
import { count, jsonText, time } from "../format.js";
import { Content, type Message, type Page } from "../moderation/content.js";
import { useQuery } from "../query.js";
import { Recall } from "../support/conversation.js";
import { ConversationLink } from "../support/links.js";
import { Action } from "../ui/action.js";
import { Card } from "../ui/card.js";
import { Field } from "../ui/form.js";
import { Loaded, Notice } from "../ui/notice.js";
import { pageSize, Table, useCursor } from "../ui/table.js";

interface Account {
  objectId: string;
  name?: unknown;
}

/** The conversation with the announcements to everyone. */
const broadcast = "~broadcast";

/** The app's official accounts, and what they have announced to everyone. */
export function Announcements() {
  const query = useQuery<{ results: Account[] }>(
    "/1.2/rtm/service-conversations?keys=name&limit=1000",
  );
  return (
    <>
      <Card
        title="Official accounts"
        help="An announcement shows the name of the account that sends it."
        actions={
          <Action
            label="New account"
            confirm="Create"
            run={(api, values) =>
              api.call("POST", "/v1/create_conversation", {
                kind: "KIND_SYSTEM",
                name: values("name"),
              })
            }
          >
            <Field label="Name" name="name" required />
          </Action>
        }
      >
        <Loaded query={query}>
          {({ results }) => (
            <Table
              rows={results}
              empty="Create an account to send your first announcement."
              columns={{
                Account: (a) => (
                  <ConversationLink id={a.objectId} name={nameOf(a)} />
                ),
                Actions: (a) => <Announce account={a} />,
              }}
            />
          )}
        </Loaded>
      </Card>
      <Sent />
    </>
  );
}

const nameOf = (a: Account) => jsonText(a.name ?? "") || a.objectId;

function Announce({ account }: { account: Account }) {
  return (
    <Action
      label="Announce"
      title={`Announce as ${nameOf(account)}`}
      confirm="Send"
      kind="primary"
      run={async (api, values) => {
        const text = values("text").trim();
        if (!text) throw new Error("Write the announcement first.");
        const options = { idempotencyKey: values("key"), partial: true };
        if (values("to") === "subscribers") {
          const message = { conversation: account.objectId, text };
          return api.call("POST", "/v1/send_message", message, options);
        }
        const { skipped } = await api.call<{ skipped?: { subject: string }[] }>(
          "POST",
          "/v1/announce",
          {
            account: account.objectId,
            message: { text },
            everyone: values("to") === "everyone",
            users: values("users")
              .split("\n")
              .flatMap((line) => line.trim() || []),
          },
          options,
        );
        return (
          skipped && (
            <Notice tone="warn">
              Sent, except to: {skipped.map((s) => s.subject).join(", ")}.
            </Notice>
          )
        );
      }}
    >
      <Draft />
    </Action>
  );
}

function Draft() {
  const [to, setTo] = useState("everyone");
  // With this key, pressing Send again after a lost response does not notify everybody twice.
  const [key] = useState(() =>
    crypto.getRandomValues(new Uint32Array(4)).join("-"),
  );
  return (
    <>
      <input type="hidden" name="key" value={key} />
      <Field label="Text" name="text" rows={5} required />
      <Field
        label="To"
        name="to"
        changed={setTo}
        options={[
          ["everyone", "All users of the app"],
          ["subscribers", "The account’s subscribers"],
          ["users", "Chosen users"],
        ]}
        help="Users who are away get a push notification."
      />
      {to === "users" && (
        <Field
          label="User ids"
          name="users"
          rows={3}
          required
          help="One on each line, at most 500."
        />
      )}
    </>
  );
}

function Sent() {
  const [from_seq, pager] = useCursor();
  const query = useQuery<Page>("/v1/history", {
    body: { conversation: broadcast, from_seq, limit: pageSize },
  });
  const none = query.error?.status === 404; // the first announcement creates the conversation
  return (
    <Card title="Sent to all users">
      <Loaded<Page> query={none ? { data: {} } : query}>
        {({ messages }) => (
          <Table
            rows={messages}
            empty="Nothing yet."
            columns={{
              Time: (m) => time(m.timestamp_millis),
              From: (m) => m.account && <ConversationLink id={m.account} />,
              Message: (m) => <Content message={m} />,
              Reach: (m) => !m.recalled && <Reach message={m} />,
              Actions: (m) => <Recall conversation={broadcast} message={m} />,
            }}
          />
        )}
      </Loaded>
      {pager(query.data?.more ? query.data.next_seq : undefined)}
    </Card>
  );
}

function Reach({ message: { account, id } }: { message: Message }) {
  const { data } = useQuery<{ received?: string; read?: string }>(
    "/v1/get_reach",
    { body: { account, id } },
  );
  return data
    ? `${count(data.received)} received, ${count(data.read)} read`
    : "–";
}
