import { Join, Preset, Who, type Params } from "@quorate/client";
import { useSession } from "../provider.js";
import { requireAll } from "./action.js";

/** The kinds of groups that users can create. */
export type GroupKind = "work" | "public" | "community" | "live";

/** A new chat. A work group with one member and no name is a direct chat. */
export interface NewChatFields {
  /** Default: "work". */
  kind?: GroupKind;
  members: string[];
  name?: string;
  /** The id by which others find the group. Default: a random one. */
  id?: string;
}

// The presets leave some duties to the app's server. A group that a user creates needs its owner to have them.
const kinds: Record<
  GroupKind,
  Pick<Params<"createConversation">, "preset" | "policy">
> = {
  work: {
    preset: Preset.WORK,
    policy: {
      join: Join.INVITED,
      receipts: true,
      managers: true,
      mute: Who.MANAGER,
      remove: Who.MANAGER,
      ban: Who.MANAGER,
      recall: Who.MANAGER,
      destroy: Who.OWNER,
    },
  },
  public: { preset: Preset.PUBLIC, policy: { invite: Who.MANAGER } },
  community: { preset: Preset.COMMUNITY },
  live: { preset: Preset.LIVE },
};

/** Returns a function that creates a chat, and resolves to its id. Members who could not be added are reported as an error. */
export function useCreateChat(): (fields: NewChatFields) => Promise<string> {
  const { client, user, people, report } = useSession();
  return async ({ kind = "work", members, name, id }) => {
    if (kind === "work" && members.length === 1 && !name)
      return (await client.call("openPair", { user: members[0] })).id;
    const names = [user, ...members]
      .slice(0, 3)
      .map((one) => people.view.get(one)?.profile?.name || one);
    const created = await client.call("createConversation", {
      ...kinds[kind],
      id,
      name: name || names.join(", "),
      members: kind === "live" ? [] : members,
    });
    try {
      requireAll(created);
      // Viewers can only add to a counter that exists.
      if (kind === "live")
        await client.call("changeCounters", {
          conversation: created.id,
          set: { likes: 0n },
        });
    } catch (error) {
      report(error);
    }
    return created.id;
  };
}
