import { Join, Kind, Who, type Info } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { groupProperties } from "../hooks/people/group-properties.js";
import {
  useGroupActions,
  type GroupChanges,
  type PolicyChanges,
} from "../hooks/people/group.js";
import { useRights, type Rights } from "../hooks/people/rights.js";
import { useStored } from "../hooks/stored.js";
import { CheckField, FormDialog, SelectField, TextField } from "./form.js";
import { PhotoField } from "./photo-field.js";
import type { GroupSettingsProps } from "./props.js";
import { RolesField } from "./roles-field.js";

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

export function GroupSettings(props: GroupSettingsProps): ReactNode {
  const rights = useRights(props.conversation);
  return (
    rights.info && (
      <SettingsForm {...props} rights={rights} info={rights.info} />
    )
  );
}

/** It sends only what the user has changed, so it does not undo the changes of others. */
function SettingsForm({
  conversation,
  onClose,
  info,
  rights: current,
}: GroupSettingsProps & { info: Info; rights: Rights }): ReactNode {
  const strings = useStrings();
  const { update } = useGroupActions(conversation);
  // A field that the user is typing in must not vanish with their right to save it.
  const [rights] = useState(current);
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
  ) => (
    <SelectField
      key={field}
      label={strings.permissionNames[field]}
      value={policy[field]}
      options={[
        [Who.MEMBER, strings.whoMembers],
        [Who.MANAGER, strings.whoManagers],
        [Who.OWNER, strings.owner],
        [Who.APP, strings.whoNobody],
      ]}
      onChange={(who) => changePolicy({ [field]: who })}
    />
  );
  return (
    <FormDialog
      label={
        info.kind === Kind.ROOM ? strings.roomSettings : strings.groupSettings
      }
      action={strings.save}
      onSubmit={() => update({ ...changes, ...texts })}
      onClose={() => {
        setTexts(() => undefined);
        onClose();
      }}
    >
      {rights.may("change") && (
        <>
          <PhotoField
            id={conversation}
            name={shown.name}
            url={shown.avatar}
            group
            onChange={(avatar) => change({ avatar })}
          />
          <TextField
            label={strings.groupName}
            value={shown.name}
            onChange={({ target }) => write({ name: target.value })}
          />
          <label className="qr-field">
            <span>{strings.announcement}</span>
            <textarea
              rows={3}
              dir="auto"
              placeholder={strings.optional}
              value={shown.announcement}
              onChange={({ target }) => write({ announcement: target.value })}
            />
          </label>
        </>
      )}
      <div className="qr-settings-rows">
        {!room &&
          !info.unique &&
          (configures ||
            (rights.may("approve") && policy.configure !== Who.APP)) && (
            <SelectField
              label={strings.whoJoins}
              value={policy.join}
              options={joins}
              // Strangers must find a group to join it, and must not find one that is private.
              onChange={(join) =>
                changePolicy(
                  configures
                    ? {
                        join,
                        findable: join !== Join.INVITED,
                        ...(policy.listed && { listed: join !== Join.INVITED }),
                      }
                    : { join },
                )
              }
            />
          )}
        {configures && (
          <>
            {!room && who("invite")}
            {who("speak")}
            <SelectField
              label={strings.slowModeSetting}
              value={policy.slowSeconds ?? 0}
              options={[
                ...new Set([...slowSeconds, info.policy?.slowSeconds ?? 0]),
              ].map((seconds) => [
                seconds,
                seconds ? strings.lifetime(seconds) : strings.slowModeOff,
              ])}
              onChange={(slowSeconds) => changePolicy({ slowSeconds })}
            />
          </>
        )}
        {configures && !info.unique && (
          <CheckField
            label={strings.listGroup}
            checked={policy.listed}
            onChange={(listed) => changePolicy({ listed })}
          />
        )}
        {rights.may("mute") && (
          <CheckField
            label={strings.muteAll}
            checked={shown.muted}
            onChange={(muted) => change({ muted })}
          />
        )}
        {configures && !room && (
          <>
            <CheckField
              label={strings.showPast}
              checked={policy.past}
              onChange={(past) => changePolicy({ past })}
            />
            <CheckField
              label={strings.allowManagers}
              checked={policy.managers}
              onChange={(managers) => changePolicy({ managers })}
            />
          </>
        )}
      </div>
      {configures && (
        <details className="qr-settings-more">
          <summary>{strings.morePermissions}</summary>
          <div className="qr-settings-rows">
            {(room ? roomPermissions : groupPermissions).map(who)}
          </div>
        </details>
      )}
      {configures && !room && (
        <details className="qr-settings-more">
          <summary>{strings.customRoles}</summary>
          <RolesField
            stored={info.policy?.roles ?? {}}
            changes={changes.policy?.roles ?? {}}
            onChange={(roles) => changePolicy({ roles })}
          />
        </details>
      )}
    </FormDialog>
  );
}
