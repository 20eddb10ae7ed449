import {
  codeOf,
  encodeProperties,
  type Asked,
  type Banned,
  type Info,
  type Params,
  type Role,
} from "@quorate/client";
import { useCallback } from "react";
import { useLogEntries } from "../log.js";
import { usePages, type Pages } from "../pages.js";
import { useClient, useSession } from "../provider.js";
import { requireAll } from "./action.js";

/** The fields of a policy to change. */
export type PolicyChanges = NonNullable<Params<"setPolicy">["policy"]>;

/** Changes to a group. Absent fields stay as they are. */
export interface GroupChanges {
  name?: string;
  avatar?: string;
  announcement?: string;
  /** Only the owner and managers may speak. */
  muted?: boolean;
  policy?: PolicyChanges;
}

/** What can be done with a group. `useRights` says which of it the user may. Each function rejects with the cluster's refusal. */
export interface GroupActions {
  /** Joins, or asks to if the group needs approval. */
  join: (note?: string) => Promise<Asked>;
  decide: (user: string, accept: boolean) => Promise<unknown>;
  add: (users: string[]) => Promise<unknown>;
  remove: (user: string, reason?: string) => Promise<unknown>;
  /** `Role.OWNER` transfers the ownership. */
  setRank: (user: string, role: Role) => Promise<unknown>;
  /** Assigns a custom role, or none for "". */
  setTitle: (user: string, title: string) => Promise<unknown>;
  setNickname: (nickname: string) => Promise<unknown>;
  /** 0 seconds: until it is lifted. */
  mute: (user: string, seconds: number) => Promise<unknown>;
  unmute: (user: string) => Promise<unknown>;
  ban: (user: string, seconds: number, reason?: string) => Promise<unknown>;
  unban: (user: string) => Promise<unknown>;
  update: (changes: GroupChanges) => Promise<unknown>;
  leave: () => Promise<unknown>;
  dissolve: () => Promise<unknown>;
}

/** Returns the actions on a group. */
export function useGroupActions(conversation: string): GroupActions {
  const { client, user: self } = useSession();
  const group = client.conversation(conversation);
  const remove = (user: string, reason?: string) =>
    group.call("removeMembers", { users: [user], reason }).then(requireAll);
  return {
    join: (text) => group.call("requestJoin", { text }),
    decide: (user, accept) => group.call("decideJoin", { user, accept }),
    add: (users) => group.call("addMembers", { users }).then(requireAll),
    remove,
    setRank: (user, role) => group.call("setRole", { user, role }),
    setTitle: (user, title) => group.call("setMember", { user, title }),
    setNickname: (nickname) => group.call("setMember", { nickname }),
    mute: (user, seconds) =>
      group.call("mute", { users: [user], seconds }).then(requireAll),
    unmute: (user) =>
      group.call("mute", { users: [user], unmute: true }).then(requireAll),
    ban: (user, seconds, reason) =>
      group.call("ban", { users: [user], seconds, reason }).then(requireAll),
    unban: (user) =>
      group.call("ban", { users: [user], lift: true }).then(requireAll),
    async update({ policy = {}, name, muted, ...properties }) {
      const set = encodeProperties(properties);
      if (name !== undefined || muted !== undefined || Object.keys(set).length)
        await group.call("updateConversation", { name, muted, set });
      // This comes last, because it may take the user's own rights away.
      if (Object.keys(policy).length) await group.call("setPolicy", { policy });
    },
    leave: () => remove(self),
    dissolve: () => group.call("destroyConversation", {}),
  };
}

/** Follows the users who are banned from a conversation. It needs the right "ban". */
export function useBans(conversation: string): Pages<Banned> {
  const client = useClient();
  const pages = usePages(
    useCallback(
      async (after: string, signal: AbortSignal) => {
        const { bans, next } = await client.call(
          "listBans",
          { conversation, after },
          { signal },
        );
        return { items: bans, next };
      },
      [client, conversation],
    ),
  );
  useLogEntries(conversation, ({ what }) => {
    if (what.case === "banned" || what.case === "unbanned") pages.reload();
  });
  return pages;
}

/** Returns a function that looks a group up by its id. It resolves to undefined unless the user may see such a group. */
export function useFindGroup(): (id: string) => Promise<Info | undefined> {
  const client = useClient();
  return (id) =>
    client
      .conversation(id)
      .info()
      .catch((error) => {
        const absent = ["not_found", "not_member", "gone", "invalid"];
        if (absent.includes(codeOf(error) ?? "")) return undefined;
        throw error;
      });
}
