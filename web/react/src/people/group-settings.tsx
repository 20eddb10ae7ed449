import { Kind, type Info } from "@quorate/client";
import { type ReactNode } from "react";
import { useStrings } from "../config.js";
import {
  useGroupSettings,
  type SettingChoice,
} from "../headless/group-settings.js";
import { useRights } from "../hooks/people/rights.js";
import { CheckField, FormDialog, SelectField, TextField } from "./form.js";
import { PhotoField } from "./photo-field.js";
import type { GroupSettingsProps } from "./props.js";
import { RolesField } from "./roles-field.js";

export function GroupSettings(props: GroupSettingsProps): ReactNode {
  const rights = useRights(props.conversation);
  return rights.info && <SettingsForm {...props} info={rights.info} />;
}

function SettingsForm({
  conversation,
  onClose,
  info,
}: GroupSettingsProps & { info: Info }): ReactNode {
  const strings = useStrings();
  const form = useGroupSettings(conversation, info);
  const { shown, change, write } = form;
  const select = (choice: SettingChoice) => (
    <SelectField key={choice.label} {...choice} />
  );
  return (
    <FormDialog
      label={
        info.kind === Kind.ROOM ? strings.roomSettings : strings.groupSettings
      }
      action={strings.save}
      onSubmit={form.save}
      onClose={() => {
        form.discard();
        onClose();
      }}
    >
      {form.mayChange && (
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
        {form.choices.map(select)}
        {form.switches.map(({ label, value, onChange }) => (
          <CheckField
            key={label}
            label={label}
            checked={value}
            onChange={onChange}
          />
        ))}
      </div>
      {form.permissions.length > 0 && (
        <details className="qr-settings-more">
          <summary>{strings.morePermissions}</summary>
          <div className="qr-settings-rows">{form.permissions.map(select)}</div>
        </details>
      )}
      {form.roles && (
        <details className="qr-settings-more">
          <summary>{strings.customRoles}</summary>
          <RolesField {...form.roles} />
        </details>
      )}
    </FormDialog>
  );
}
