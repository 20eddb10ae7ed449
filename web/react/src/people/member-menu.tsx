import { Role } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Menu, MenuItem } from "../dialog.js";
import { useName } from "../hooks/people.js";
import { useGroupActions } from "../hooks/people/group.js";
import { useRights } from "../hooks/people/rights.js";
import { useSession } from "../hooks/provider.js";
import type { IconName } from "../icon.js";
import { FormDialog, SelectField, TextField } from "./form.js";
import type { MemberMenuProps } from "./props.js";

type Question = "role" | "transfer" | "mute" | "remove" | "ban";

export function MemberMenu({
  conversation,
  user,
  member,
}: MemberMenuProps): ReactNode {
  const strings = useStrings();
  const { client, report } = useSession();
  const rights = useRights(conversation);
  const actions = useGroupActions(conversation);
  const profileName = useName(user);
  const name = member?.nickname || profileName;
  const [asking, ask] = useState<Question>();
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
    Question | (() => Promise<unknown>),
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
  const duration = (seconds: number) => (
    <SelectField
      label={strings.howLong}
      name="seconds"
      defaultValue={seconds}
      options={[600, 3600, 86_400, 604_800, 0].map((one) => [
        one,
        one ? strings.lifetime(one) : strings.untilLifted,
      ])}
    />
  );
  const reason = (
    <TextField
      label={strings.reasonLabel}
      name="reason"
      placeholder={strings.optional}
    />
  );
  const form = { label: name, onClose: () => ask(undefined) };
  return (
    <>
      {offered.length > 0 && (
        <Menu icon="more" label={strings.manageMember(name)}>
          {offered.map(([, icon, label, then]) => (
            <MenuItem
              key={label}
              icon={icon}
              label={label}
              danger={then === "remove" || then === "ban"}
              onClick={() =>
                typeof then === "string" ? ask(then) : void then().catch(report)
              }
            />
          ))}
        </Menu>
      )}
      {asking === "role" && (
        <FormDialog
          {...form}
          action={strings.save}
          onSubmit={(field) => actions.setTitle(user, field("title"))}
        >
          <SelectField
            label={strings.customRole}
            name="title"
            defaultValue={member?.title}
            options={["", ...roles].map((role) => [
              role,
              role || strings.noRole,
            ])}
          />
        </FormDialog>
      )}
      {asking === "transfer" && (
        <FormDialog
          {...form}
          action={strings.makeOwner}
          danger
          onSubmit={() => actions.setRank(user, Role.OWNER)}
        >
          <p>{strings.confirmTransfer(name)}</p>
        </FormDialog>
      )}
      {asking === "mute" && (
        <FormDialog
          {...form}
          action={strings.muteMember}
          onSubmit={(field) => actions.mute(user, Number(field("seconds")))}
        >
          {duration(3600)}
        </FormDialog>
      )}
      {asking === "remove" && (
        <FormDialog
          {...form}
          action={strings.remove}
          danger
          onSubmit={(field) => actions.remove(user, field("reason"))}
        >
          <p>{strings.confirmRemove(name)}</p>
          {reason}
        </FormDialog>
      )}
      {asking === "ban" && (
        <FormDialog
          {...form}
          action={strings.banMember}
          danger
          onSubmit={(field) =>
            actions.ban(user, Number(field("seconds")), field("reason"))
          }
        >
          <p>{strings.confirmBan(name)}</p>
          {duration(0)}
          {reason}
        </FormDialog>
      )}
    </>
  );
}
