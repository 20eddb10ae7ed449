import { useEffect } from "react";
import { url } from "../api.js";
import { count } from "../format.js";
import { refresh, useQuery } from "../query.js";
import { Field } from "../ui/form.js";
import { Notice } from "../ui/notice.js";

/** The progress of removing what a banned user wrote. */
export interface Cleanup {
  done?: boolean;
  chats?: number;
  total_chats?: number;
  messages?: number;
  reactions?: number;
  reports?: number;
  error?: string;
}

/** Chooses the period whose messages a ban removes, in hours. */
export function CleanupField() {
  return (
    <Field
      label="Remove their messages"
      name="removeHours"
      help="In all chats, with their reactions. This closes their reports, and cannot be undone."
      options={[
        ["0", "None"],
        ["1", "Of the last hour"],
        ["24", "Of the last day"],
        ["168", "Of the last week"],
        ["720", "Of the last 30 days"],
      ]}
    />
  );
}

/** Shows a clean-up, and follows it until it ends. The page is then read again, without the closed reports. */
export function CleanupProgress({
  user,
  known = {},
}: {
  user: string;
  known?: Cleanup;
}) {
  const followed = useQuery<{ cleanup?: Cleanup }>(
    known.done ? "" : url`/v1/users/${user}`,
    { every: 1000 },
  ).data?.cleanup;
  const ended = followed?.done;
  useEffect(() => {
    if (ended) refresh();
  }, [ended]);
  const { done, chats, total_chats, messages, reactions, reports, error } =
    followed ?? known;
  return (
    <div role="status">
      <small>
        {done ? "Cleaned up." : "Cleaning up…"} Chats: {count(chats)}
        {total_chats ? ` of ${count(total_chats)}` : ""}. Messages removed:{" "}
        {count(messages)}. Reactions removed: {count(reactions)}. Reports
        closed: {count(reports)}.
      </small>
      {error && !done && <Notice tone="bad">{error}. It is retried.</Notice>}
    </div>
  );
}
