import type { ReactElement } from "react";
import { url, type Api } from "../api.js";
import { count, time } from "../format.js";
import { useQuery } from "../query.js";
import { Action } from "../ui/action.js";
import { Field, type Values } from "../ui/form.js";
import { Badge } from "../ui/notice.js";
import { CleanupField, CleanupProgress, type Cleanup } from "./cleanup.js";

/** A user, with their ban from the app. */
export interface User {
  id: string;
  name?: string;
  seen?: number;
  banned: boolean;
  reason?: string;
  since?: number;
  until?: number;
  by?: string;
  cleanup?: Cleanup;
}

/** Bans a user with the values of {@link BanFields}. It returns the progress of a clean-up, if one was chosen. */
export async function ban(
  api: Api,
  user: string,
  values: Values,
): Promise<ReactElement | void> {
  const removeMillis = Number(values("removeHours")) * 3_600_000;
  await api.call("PUT", url`/v1/users/${user}/ban`, {
    reason: values("reason"),
    seconds: Number(values("hours")) * 3600,
    remove_millis: removeMillis || undefined,
  });
  if (removeMillis) return <CleanupProgress user={user} />;
}

/** A user's record, and the terms of their ban. */
export function BanFields({ user, present }: { user: string; present?: User }) {
  const earlier = useQuery<{
    reports: { decision: { verdict: string } }[];
    count: number;
  }>(url`/v1/app/reports?decided=true&user=${user}`).data;
  const upheld = earlier?.reports.filter(
    (r) => r.decision.verdict === "remove",
  );
  return (
    <>
      <p>
        Their sessions end, and they cannot sign in during the ban.
        <small>
          Earlier reports: {earlier ? count(earlier.count) : "…"}
          {!!earlier?.count &&
            `. Upheld: ${upheld?.length} of the last ${earlier.reports.length}.`}
        </small>
      </p>
      <Field
        label="Reason"
        name="reason"
        defaultValue={present?.reason}
        help="The user sees this."
      />
      <Field
        label="Duration"
        name="hours"
        // A corrected reason must not end a permanent ban.
        defaultValue={present?.banned && !present.until ? "0" : "24"}
        options={[
          ["1", "An hour"],
          ["24", "A day"],
          ["168", "A week"],
          ["720", "30 days"],
          ["8760", "A year"],
          ["0", "Until it is lifted"],
        ]}
      />
      <CleanupField />
    </>
  );
}

/** The buttons that ban a user, or change and lift their ban. */
export function BanActions({ user }: { user: User }) {
  const { id, banned } = user;
  return (
    <>
      {banned && (
        <Action
          label="Lift ban"
          title={`Lift the ban of ${id}`}
          run={(api) => api.call("DELETE", url`/v1/users/${id}/ban`)}
        >
          <p>They can sign in again.</p>
        </Action>
      )}
      <Action
        label={banned ? "Change ban" : "Ban"}
        title={banned ? `Change the ban of ${id}` : `Ban ${id}`}
        kind={banned ? undefined : "danger"}
        run={(api, values) => ban(api, id, values)}
      >
        {banned && (
          <p>
            This replaces their ban {banEnd(user)}. The duration counts from
            now.
          </p>
        )}
        <BanFields user={id} present={user} />
      </Action>
    </>
  );
}

const banEnd = ({ until }: User) =>
  `until ${until ? time(until) : "it is lifted"}`;

/** Says whether a user is banned, until when, why and by whom. */
export function Access({ user }: { user: User }) {
  return user.banned ? (
    <>
      <Badge tone="bad">banned</Badge> {banEnd(user)}
      <p className="message" dir="auto">
        {user.reason}
      </p>
      {user.by && (
        <small>
          by {user.by}, {time(user.since)}
        </small>
      )}
      {user.cleanup && <CleanupProgress user={user.id} known={user.cleanup} />}
    </>
  ) : (
    <Badge tone="good">allowed</Badge>
  );
}
