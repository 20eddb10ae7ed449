import { Role } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { Menu, MenuItem } from "../dialog.js";
import {
  restrictionOptions,
  useMemberMenu,
  type MemberQuestion,
} from "../headless/members.js";
import { useGroupActions } from "../hooks/people/group.js";
import { useSession } from "../hooks/provider.js";
import { FormDialog, SelectField, TextField } from "./form.js";
import type { MemberMenuProps } from "./props.js";

export function MemberMenu({
  conversation,
  user,
  member,
}: MemberMenuProps): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const actions = useGroupActions(conversation);
  const { name, roles, items } = useMemberMenu(conversation, user, member);
  const [asking, ask] = useState<MemberQuestion>();
  const duration = (seconds: number) => (
    <SelectField
      label={strings.howLong}
      name="seconds"
      defaultValue={seconds}
      options={restrictionOptions(strings)}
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
      {items.length > 0 && (
        <Menu icon="more" label={strings.manageMember(name)}>
          {items.map(({ icon, label, danger, action }) => (
            <MenuItem
              key={label}
              icon={icon}
              label={label}
              danger={danger}
              onClick={() =>
                typeof action === "string"
                  ? ask(action)
                  : void action().catch(report)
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
