import type { Banned } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useMembers } from "../hooks/members.js";
import { useAction } from "../hooks/people/action.js";
import { useBans, useGroupActions } from "../hooks/people/group.js";
import { useJoinRequests } from "../hooks/people/requests.js";
import { PagedList } from "../paged-list.js";
import { Button, ErrorNote, FormDialog } from "./form.js";
import { PersonRow } from "./person-row.js";
import type { GroupSettingsProps as Props } from "./props.js";
import { JoinRequestRow } from "./request-rows.js";

/** Adds users to a group. They become members at once, without being asked. */
export function AddMembersDialog({ conversation, onClose }: Props): ReactNode {
  const { strings, UserPicker } = useConfig();
  const { add } = useGroupActions(conversation);
  const members = useMembers(conversation).items;
  const [users, setUsers] = useState<string[]>([]);
  return (
    <FormDialog
      label={strings.invitePeople}
      action={strings.add}
      onSubmit={() =>
        users.length > 0
          ? add(users)
          : Promise.reject(new Error(strings.chooseSomeone))
      }
      onClose={onClose}
    >
      <UserPicker
        label={strings.people}
        value={users}
        onChange={setUsers}
        exclude={members.map(({ user }) => user)}
        autoFocus
      />
    </FormDialog>
  );
}

/** Lists the requests to join one group. */
export function JoinRequestsDialog({
  conversation,
  onClose,
}: Props): ReactNode {
  const strings = useStrings();
  const requests = useJoinRequests(conversation);
  return (
    <Dialog
      label={strings.joinRequests}
      className="qr-people-dialog"
      onClose={onClose}
    >
      <PagedList
        {...requests}
        label={strings.joinRequests}
        empty={strings.noRequests}
        keyOf={({ user }) => user}
      >
        {(request) => <JoinRequestRow request={request} />}
      </PagedList>
    </Dialog>
  );
}

/** Lists the users who are banned from a group, and lifts their bans. */
export function BansDialog({ conversation, onClose }: Props): ReactNode {
  const { strings, formats } = useConfig();
  const bans = useBans(conversation);
  const { unban } = useGroupActions(conversation);
  const { error, run } = useAction();
  const termsOf = ({ untilMillis, reason }: Banned) =>
    [
      untilMillis
        ? strings.bannedUntil(formats.format("full", untilMillis))
        : strings.untilLifted,
      reason,
    ]
      .filter(Boolean)
      .join(" · ");
  return (
    <Dialog
      label={strings.bannedUsers}
      className="qr-people-dialog"
      onClose={onClose}
    >
      <PagedList
        {...bans}
        label={strings.bannedUsers}
        empty={strings.noBans}
        keyOf={({ user }) => user}
      >
        {(ban) => (
          <PersonRow user={ban.user} detail={termsOf(ban)}>
            <Button onClick={() => run(() => unban(ban.user))}>
              {strings.liftBan}
            </Button>
          </PersonRow>
        )}
      </PagedList>
      <ErrorNote error={error} />
    </Dialog>
  );
}
