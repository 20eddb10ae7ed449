import type { Contact, Person } from "@quorate/client";
import { useCallback } from "react";
import { usePages } from "../pages.js";
import { useClient } from "../provider.js";
import { requireAll } from "./action.js";
import { useUserLog } from "./requests.js";

/** Returns the user's remark for a person, or else their name or their id. */
export function nameOf({ user, profile, contact }: Person): string {
  return contact?.remark || profile?.name || user;
}

/** Follows the user's relationship with another. `contact` is undefined for a stranger. */
export function useContact(user: string): {
  contact?: Contact;
  loaded: boolean;
  error?: Error;
} {
  const client = useClient();
  const { items, error, reload } = usePages(
    useCallback(
      async (_: string, signal: AbortSignal) => ({
        items: (await client.call("getPeople", { users: [user] }, { signal }))
          .people,
        next: "",
      }),
      [client, user],
    ),
  );
  useUserLog((what) => {
    if (!what || (what.case === "contactChanged" && what.value.user === user))
      reload();
  });
  return { contact: items[0]?.contact, loaded: items.length > 0, error };
}

/** What the user can do about another. Each function rejects with the cluster's refusal. */
export interface ContactActions {
  /** Returns the id of the direct chat. */
  openChat: () => Promise<string>;
  addFriend: (note?: string) => Promise<unknown>;
  decide: (accept: boolean) => Promise<unknown>;
  /** Ends the friendship, or withdraws the user's request. */
  removeFriend: () => Promise<unknown>;
  setRemark: (remark: string) => Promise<unknown>;
  setBlocked: (blocked: boolean) => Promise<unknown>;
}

/** Returns the actions on another user. */
export function useContactActions(user: string): ContactActions {
  const client = useClient();
  const users = [user];
  return {
    openChat: async () => (await client.call("openPair", { user })).id,
    addFriend: (text) => client.call("addFriend", { user, text }),
    decide: (accept) => client.call("decideFriend", { user, accept }),
    removeFriend: () =>
      client.call("removeFriends", { users }).then(requireAll),
    setRemark: (remark) => client.call("setFriend", { user, remark }),
    setBlocked: (blocked) =>
      client.call("blockUsers", { users, unblock: !blocked }).then(requireAll),
  };
}

/** A message or a user to report. With an empty `id`, the group itself is reported. */
export type ReportTarget =
  { conversation: string; id: string } | { user: string };

/** Returns a function that reports a message, a group or a user to the app's moderators. */
export function useReport(): (
  target: ReportTarget,
  reason: string,
) => Promise<unknown> {
  const client = useClient();
  return (target, reason) => client.call("report", { ...target, reason });
}
