import { Permission } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useStrings } from "../config.js";
import { permissions } from "../hooks/people/rules.js";
import { Button, CheckField, TextField } from "./form.js";

type Roles = Record<string, { permissions?: Permission[] }>;

const grantable = (
  Object.keys(permissions) as (keyof typeof permissions)[]
).flatMap((field) => {
  const permission = permissions[field];
  return permission ? [{ field, permission }] : [];
});

/** Edits a group's custom roles. The cluster deletes a role without permissions. */
export function RolesField({
  stored,
  changes,
  onChange,
}: {
  stored: Roles;
  changes: Roles;
  onChange: (changes: Roles) => void;
}): ReactNode {
  const strings = useStrings();
  const [name, setName] = useState("");
  const roles = { ...stored, ...changes };
  const grant = (role: string, permissions: Permission[]) =>
    onChange({ ...changes, [role]: { permissions } });
  const create = () => {
    const role = name.trim();
    if (role && !roles[role]?.permissions?.length)
      grant(role, [Permission.SPEAK]);
    setName("");
  };
  return (
    <div className="qr-form">
      {Object.entries(roles).map(([role, { permissions: granted = [] }]) => (
        <fieldset key={role} className="qr-role">
          <legend dir="auto">{role}</legend>
          {grantable.map(({ field, permission }) => (
            <CheckField
              key={field}
              label={strings.permissionNames[field]}
              checked={granted.includes(permission)}
              onChange={(on) =>
                grant(
                  role,
                  on
                    ? [...granted, permission]
                    : granted.filter((other) => other !== permission),
                )
              }
            />
          ))}
          {granted.length > 0 ? (
            <Button className="qr-danger" onClick={() => grant(role, [])}>
              {strings.deleteRole}
            </Button>
          ) : (
            <small role="status">{strings.roleWillBeDeleted}</small>
          )}
        </fieldset>
      ))}
      <div className="qr-new-role">
        <TextField
          label={strings.newRole}
          value={name}
          onChange={({ target }) => setName(target.value)}
          onKeyDown={(event) => {
            if (event.key !== "Enter" || event.nativeEvent.isComposing) return;
            event.preventDefault();
            create();
          }}
        />
        <Button disabled={!name.trim()} onClick={create}>
          {strings.add}
        </Button>
      </div>
    </div>
  );
}
