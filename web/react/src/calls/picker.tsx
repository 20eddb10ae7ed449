import type { Member } from "@quorate/client";
import { useCallback, useMemo, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { useStartCall } from "../hooks/calls/calls.js";
import { useMembers } from "../hooks/members.js";
import { usePerson } from "../hooks/people.js";
import { useSession } from "../hooks/provider.js";
import { useRequest } from "../hooks/resource.js";
import { PagedList } from "../paged-list.js";
import type { CallPickerProps } from "./props.js";

/** The cluster's limit. */
const maxInvitees = 50;
/** In a larger group nobody is chosen at first, so that two clicks do not ring dozens of phones. */
const smallGroup = 8;

const others = (members: readonly Member[], user: string) =>
  members.filter((one) => one.user !== user);

/** A dialog that asks which members of a group to call. */
export function CallPicker({
  conversation,
  users,
  onClose,
}: CallPickerProps): ReactNode {
  const { strings } = useConfig();
  const { client, user } = useSession();
  const start = useStartCall();
  const members = useMembers(conversation);
  // Some of those in an earlier call may have left the group.
  const [given] = useState(users);
  const remaining = useRequest(
    useCallback(
      (signal: AbortSignal) =>
        given &&
        client.call(
          "getMembers",
          { conversation, users: [...given] },
          { signal },
        ),
      [client, conversation, given],
    ),
  ).value?.members;
  const items = useMemo(
    () => others(members.items, user),
    [members.items, user],
  );
  const small = !given && members.items.length <= smallGroup;
  const [changed, setChanged] = useState<string[]>();
  const chosen =
    changed ??
    others(remaining ?? (small ? items : []), user).map((one) => one.user);
  const button = (label: string, video: boolean) => (
    <button
      type="button"
      className="qr-button qr-primary"
      disabled={!start || chosen.length === 0}
      onClick={() => {
        start?.(conversation, { video, users: chosen });
        onClose();
      }}
    >
      {label}
    </button>
  );
  return (
    <Dialog
      label={strings.callStart}
      className="qr-call-list"
      onClose={onClose}
    >
      <PagedList
        {...members}
        items={items}
        label={strings.members}
        keyOf={(member) => member.user}
      >
        {(member) => (
          <Choice
            member={member}
            checked={chosen.includes(member.user)}
            full={chosen.length >= maxInvitees}
            onChange={(checked) =>
              setChanged(
                checked
                  ? [...chosen, member.user]
                  : chosen.filter((one) => one !== member.user),
              )
            }
          />
        )}
      </PagedList>
      <small role="status">
        {strings.callChosen(chosen.length, maxInvitees)}
      </small>
      <div className="qr-buttons">
        {button(strings.voiceCall, false)}
        {button(strings.videoCall, true)}
      </div>
    </Dialog>
  );
}

function Choice({
  member,
  checked,
  full,
  onChange,
}: {
  member: Member;
  checked: boolean;
  full: boolean;
  onChange: (checked: boolean) => void;
}): ReactNode {
  const { Avatar } = useConfig();
  const profile = usePerson(member.user)?.profile;
  const name = member.nickname || profile?.name || member.user;
  return (
    <label className="qr-row">
      <Avatar id={member.user} name={name} url={profile?.avatar} />
      <span className="qr-row-body">
        <b dir="auto">{name}</b>
      </span>
      <input
        type="checkbox"
        checked={checked}
        disabled={full && !checked}
        onChange={({ target }) => onChange(target.checked)}
      />
    </label>
  );
}
