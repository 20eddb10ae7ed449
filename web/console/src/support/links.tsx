import { useQuery } from "../query.js";
import { link } from "../route.js";

/** What `get_conversation` returns about a conversation's name, if it is asked for two members. */
export interface Named {
  name?: string;
  unique?: boolean;
  members?: string[];
  member_count?: number;
}

const directChatId = /^~[0-9a-f]{40}$/;

/** Returns the users of a direct chat. With LeanCloud's SDKs, that is a unique conversation of two without a name. */
export function directChatUsers(id: string, c: Named): string[] | undefined {
  return directChatId.test(id) || (c.unique && c.member_count === 2 && !c.name)
    ? c.members
    : undefined;
}

/** A link to a user's page. */
export function UserLink({ id }: { id?: string }) {
  return id ? (
    <a href={link("users", { id })}>
      <bdi className="id">{id}</bdi>
    </a>
  ) : (
    "–"
  );
}

/** A link to a conversation's page. It looks up the name, or the users of a direct chat, unless the name is given. */
export function ConversationLink({ id, name }: { id: string; name?: string }) {
  return (
    <a href={link("conversations", { id })}>
      {name && !directChatId.test(id) ? (
        <bdi className="id">{name}</bdi>
      ) : (
        <LookedUpName id={id} />
      )}
    </a>
  );
}

function LookedUpName({ id }: { id: string }) {
  const { data } = useQuery<Named>("/v1/get_conversation", {
    body: { conversation: id, members: 2 },
  });
  return <ConversationName id={id} of={data} />;
}

/** A conversation's name, the users of a direct chat, or else its id. */
export function ConversationName({ id, of = {} }: { id: string; of?: Named }) {
  const [first, second] = directChatUsers(id, of) ?? [];
  if (!first) return <bdi className="id">{of.name || id}</bdi>;
  return (
    <>
      <bdi className="id">{first}</bdi>
      {second ? (
        <>
          {" and "}
          <bdi className="id">{second}</bdi>
        </>
      ) : (
        " (direct chat)"
      )}
    </>
  );
}
