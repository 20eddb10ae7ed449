import { Kind, Preset, Role, type Member } from "@quorate/client";
import { useName } from "../hooks/people.js";
import { useGroupActions } from "../hooks/people/group.js";
import { useRights, type Action, type Rights } from "../hooks/people/rights.js";
import { useClient } from "../hooks/provider.js";
import type { AllStrings } from "../locales/en.js";
import type { IconName } from "./icons.js";
import { useStrings } from "./settings.js";

const settingsRights: Action[] = ["change", "configure", "approve", "mute"];

/** Returns what the details of a conversation offer to the user. */
export function groupViewOf(conversation: string, rights: Rights) {
  const { info } = rights;
  const group = !!info && info.policy?.preset !== Preset.PAIR;
  return {
    group,
    room: info?.kind === Kind.ROOM,
    reportable:
      group &&
      info.kind !== Kind.SYSTEM &&
      !conversation.includes("~") &&
      rights.role !== Role.OWNER,
    configurable: settingsRights.some((action) => rights.may(action)),
  };
}

/** An action on a member for which the interface first asks the user. */
export type MemberQuestion = "role" | "transfer" | "mute" | "remove" | "ban";

/** Returns the lengths of a mute or a ban, in seconds, with their labels. */
export function restrictionOptions(strings: AllStrings): [number, string][] {
  return [600, 3600, 86_400, 604_800, 0].map((one) => [
    one,
    one ? strings.lifetime(one) : strings.untilLifted,
  ]);
}

/** Returns a member's name, the group's custom roles, and what the user may do about the member. */
export function useMemberMenu(
  conversation: string,
  user: string,
  member?: Member,
) {
  const strings = useStrings();
  const client = useClient();
  const rights = useRights(conversation);
  const actions = useGroupActions(conversation);
  const profileName = useName(user);
  const name = member?.nickname || profileName;
  const policy = rights.info?.policy;
  const roles = Object.keys(policy?.roles ?? {}).sort();
  const manager = member?.role === Role.MANAGER;
  const until = Number(member?.mutedUntilMillis ?? 0);
  const muted = until < 0 || until > client.serverMillis;
  const appoints = member && rights.may("appoint");
  const entries: [
    unknown,
    IconName,
    string,
    MemberQuestion | (() => Promise<unknown>),
  ][] = [
    [
      appoints &&
        (manager || (policy?.managers && rights.role >= Role.MANAGER)),
      "shield",
      manager ? strings.dismissManager : strings.makeManager,
      () => actions.setRank(user, manager ? Role.MEMBER : Role.MANAGER),
    ],
    [appoints && roles.length > 0, "edit", strings.assignRole, "role"],
    [
      appoints && rights.role === Role.OWNER,
      "person",
      strings.makeOwner,
      "transfer",
    ],
    [rights.may("mute") && !muted, "muted", strings.muteMember, "mute"],
    // A room does not say who is muted.
    [
      rights.may("mute") && (muted || !member),
      "bell",
      strings.unmuteMember,
      () => actions.unmute(user),
    ],
    [member && rights.may("remove"), "close", strings.remove, "remove"],
    [rights.may("ban"), "ban", strings.banMember, "ban"],
  ];
  const offered = rights.outranks(user, member)
    ? entries.filter(([may]) => may)
    : [];
  const items = offered.map(([, icon, label, action]) => ({
    icon,
    label,
    action,
    danger: action === "remove" || action === "ban",
  }));
  return { name, roles, items };
}
