import { Join, Kind, Who, type Info } from "@quorate/client";
import { useState } from "react";
import { groupProperties } from "../hooks/people/group-properties.js";
import {
  useGroupActions,
  type GroupChanges,
  type PolicyChanges,
} from "../hooks/people/group.js";
import { useRights } from "../hooks/people/rights.js";
import { useStored } from "../hooks/stored.js";
import { useStrings } from "./settings.js";

const slowSeconds = [0, 5, 10, 30, 60, 300, 3600];
const roomPermissions = [
  "change",
  "pin",
  "mentionAll",
  "mute",
  "ban",
  "recall",
  "edit",
  "destroy",
] as const;
const groupPermissions = [
  "approve",
  "remove",
  "appoint",
  ...roomPermissions,
] as const;

/** A setting with several values. */
export interface SettingChoice {
  label: string;
  value?: number;
  options: (readonly [number, string])[];
  onChange: (value: number) => void;
}

/** A setting that is on or off. */
export interface SettingSwitch {
  label: string;
  value: boolean;
  onChange: (value: boolean) => void;
}

/** Holds the form of a group's settings. It saves only what the user has changed, so it does not undo the changes of others. */
export function useGroupSettings(conversation: string, info: Info) {
  const strings = useStrings();
  const { update } = useGroupActions(conversation);
  // A field that the user is typing in must not vanish with their right to save it.
  const [rights] = useState(useRights(conversation));
  const [changes, setChanges] = useState<GroupChanges>({});
  // Texts survive a reload. A restored switch could be saved unnoticed.
  const [stored, setTexts] = useStored<GroupChanges>(`group ${conversation}`);
  const texts = rights.may("change") ? stored : undefined;
  const write = (fields: GroupChanges) =>
    setTexts((earlier) => ({ ...earlier, ...fields }));
  const change = (fields: GroupChanges) =>
    setChanges((earlier) => ({ ...earlier, ...fields }));
  const changePolicy = (fields: PolicyChanges) =>
    change({ policy: { ...changes.policy, ...fields } as PolicyChanges });
  const shown = {
    name: info.name,
    muted: info.muted,
    ...groupProperties(info),
    ...changes,
    ...texts,
  };
  const policy = { ...info.policy, ...changes.policy };
  const room = info.kind === Kind.ROOM;
  const configures = rights.may("configure");
  const joins = (
    [
      [Join.ANYONE, strings.whoAnyone, true],
      [Join.APPROVAL, strings.withApproval, true],
      // This lets members invite, which only those who configure may decide.
      [
        Join.INVITED,
        strings.byInvitation,
        configures || info.policy?.invite !== Who.APP,
      ],
      [Join.NOBODY, strings.whoNobody, info.policy?.join === Join.NOBODY],
    ] as const
  ).flatMap(([join, text, offered]) =>
    offered ? [[join, text] as const] : [],
  );
  const who = (
    field: (typeof groupPermissions)[number] | "speak" | "invite",
  ): SettingChoice => ({
    label: strings.permissionNames[field],
    value: policy[field],
    options: [
      [Who.MEMBER, strings.whoMembers],
      [Who.MANAGER, strings.whoManagers],
      [Who.OWNER, strings.owner],
      [Who.APP, strings.whoNobody],
    ],
    onChange: (who) => changePolicy({ [field]: who }),
  });
  const flag = (
    label: string,
    field: "listed" | "past" | "managers",
  ): SettingSwitch => ({
    label,
    value: !!policy[field],
    onChange: (value) => changePolicy({ [field]: value }),
  });
  const choices: (SettingChoice | false)[] = [
    !room &&
      !info.unique &&
      (configures ||
        (rights.may("approve") && policy.configure !== Who.APP)) && {
        label: strings.whoJoins,
        value: policy.join,
        options: joins,
        // Strangers must find a group to join it, and must not find one that is private.
        onChange: (join: Join) =>
          changePolicy(
            configures
              ? {
                  join,
                  findable: join !== Join.INVITED,
                  ...(policy.listed && { listed: join !== Join.INVITED }),
                }
              : { join },
          ),
      },
    configures && !room && who("invite"),
    configures && who("speak"),
    configures && {
      label: strings.slowModeSetting,
      value: policy.slowSeconds ?? 0,
      options: [
        ...new Set([...slowSeconds, info.policy?.slowSeconds ?? 0]),
      ].map((seconds) => [
        seconds,
        seconds ? strings.lifetime(seconds) : strings.slowModeOff,
      ]),
      onChange: (slowSeconds) => changePolicy({ slowSeconds }),
    },
  ];
  const switches: (SettingSwitch | false)[] = [
    configures && !info.unique && flag(strings.listGroup, "listed"),
    rights.may("mute") && {
      label: strings.muteAll,
      value: shown.muted,
      onChange: (muted) => change({ muted }),
    },
    configures && !room && flag(strings.showPast, "past"),
    configures && !room && flag(strings.allowManagers, "managers"),
  ];
  return {
    /** Whether the user may change the name, the photo and the announcement. */
    mayChange: rights.may("change"),
    shown,
    change,
    /** Like `change`, for texts. */
    write,
    choices: choices.filter((one) => !!one),
    switches: switches.filter((one) => !!one),
    /** The rarer choices. */
    permissions: configures
      ? (room ? roomPermissions : groupPermissions).map(who)
      : [],
    roles: configures &&
      !room && {
        stored: info.policy?.roles ?? {},
        changes: changes.policy?.roles ?? {},
        onChange: (roles: PolicyChanges["roles"]) => changePolicy({ roles }),
      },
    save: () => update({ ...changes, ...texts }),
    /** Forgets the stored texts. */
    discard: () => setTexts(() => undefined),
  };
}
