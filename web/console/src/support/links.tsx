import { link } from "../route.js";

/** A link to a user's page. */
export function UserLink({ id }: { id?: string }) {
  return id ? (
    <a href={link("users", { id })}>
      <bdi>{id}</bdi>
    </a>
  ) : (
    "–"
  );
}

/** A link to a conversation's page. */
export function ConversationLink({ id, name }: { id: string; name?: string }) {
  return (
    <a href={link("conversations", { id })}>
      <bdi>{name || id}</bdi>
    </a>
  );
}
