import { Join, Role, communityOf, type Member } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { MenuItem } from "../dialog.js";
import { SearchField } from "../find/search-field.js";
import { groupViewOf } from "../headless/members.js";
import { useFeatures } from "../hooks/features.js";
import { useMembers } from "../hooks/members.js";
import { useGroupActions } from "../hooks/people/group.js";
import { useRights } from "../hooks/people/rights.js";
import { useClient } from "../hooks/provider.js";
import { Icon } from "../icon.js";
import { PagedList } from "../paged-list.js";
import { CopyableId } from "./copyable-id.js";
import { Button, FormDialog, TextField } from "./form.js";
import { GroupCard } from "./group-card.js";
import {
  AddMembersDialog,
  BansDialog,
  JoinRequestsDialog,
} from "./group-dialogs.js";
import { JoinRequestCount } from "./badges.js";
import { PersonRow } from "./person-row.js";
import type { MembersProps } from "./props.js";

/** A shorter list needs no search. */
const searchFrom = 10;

export function Members({
  conversation: opened,
  onLeft,
}: MembersProps): ReactNode {
  // A topic has the members of its community.
  const conversation = communityOf(opened) ?? opened;
  const { strings, GroupSettings, InviteDialog, ReportDialog } = useConfig();
  const rights = useRights(conversation);
  const actions = useGroupActions(conversation);
  const features = useFeatures(conversation);
  const [dialog, open] = useState<
    | "add"
    | "invite"
    | "requests"
    | "settings"
    | "nickname"
    | "bans"
    | "report"
    | "leave"
    | "dissolve"
  >();
  const onClose = () => open(undefined);
  const { info, member } = rights;
  const { policy } = info ?? {};
  const { group, room, reportable, configurable } = groupViewOf(
    conversation,
    rights,
  );
  const dissolve = room ? strings.deleteRoom : strings.dissolve;
  const exit = dialog === "leave" ? strings.leave : dissolve;
  const joinable =
    policy?.join === Join.ANYONE || policy?.join === Join.APPROVAL;
  const stays = rights.denial("leave")?.reason === "ownerStays";
  return (
    <div className="qr-column qr-members">
      {info && group && (
        <div className="qr-commands">
          <GroupCard info={info}>
            {policy?.findable || policy?.join === Join.ANYONE ? (
              <CopyableId id={conversation} />
            ) : (
              false
            )}
          </GroupCard>
          {rights.may("invite") && (
            <MenuItem
              icon="addPerson"
              label={strings.invitePeople}
              onClick={() => open("add")}
            />
          )}
          {(rights.may("invite") || (joinable && rights.may("approve"))) && (
            <MenuItem
              icon="inviteLink"
              label={strings.invite}
              onClick={() => open("invite")}
            />
          )}
          {rights.may("approve") && policy?.join === Join.APPROVAL && (
            <button
              type="button"
              className="qr-menu-item"
              onClick={() => open("requests")}
            >
              <Icon name="person" />
              <span>{strings.joinRequests}</span>
              <JoinRequestCount conversation={conversation} />
            </button>
          )}
          {configurable && (
            <MenuItem
              icon="settings"
              label={room ? strings.roomSettings : strings.groupSettings}
              onClick={() => open("settings")}
            />
          )}
          {rights.may("nickname") && (
            <MenuItem
              icon="edit"
              label={strings.myNickname}
              onClick={() => open("nickname")}
            />
          )}
          {rights.may("ban") && (
            <MenuItem
              icon="ban"
              label={strings.bannedUsers}
              onClick={() => open("bans")}
            />
          )}
        </div>
      )}
      {!room && <MemberList conversation={conversation} />}
      <div className="qr-group-exits">
        {stays && <small>{strings.deniedOwnerStays}</small>}
        {reportable && features.report && (
          <Button onClick={() => open("report")}>
            {strings.reportGroupTitle}
          </Button>
        )}
        {rights.may("leave") && (
          <Button className="qr-danger" onClick={() => open("leave")}>
            {strings.leave}
          </Button>
        )}
        {rights.may("destroy") && (
          <Button className="qr-danger" onClick={() => open("dissolve")}>
            {dissolve}
          </Button>
        )}
      </div>
      {dialog === "add" && (
        <AddMembersDialog conversation={conversation} onClose={onClose} />
      )}
      {dialog === "invite" && (
        <InviteDialog conversation={conversation} onClose={onClose} />
      )}
      {dialog === "requests" && (
        <JoinRequestsDialog conversation={conversation} onClose={onClose} />
      )}
      {dialog === "settings" && (
        <GroupSettings conversation={conversation} onClose={onClose} />
      )}
      {dialog === "bans" && (
        <BansDialog conversation={conversation} onClose={onClose} />
      )}
      {dialog === "report" && (
        <ReportDialog target={{ conversation, id: "" }} onClose={onClose} />
      )}
      {dialog === "nickname" && (
        <FormDialog
          label={strings.myNickname}
          action={strings.save}
          onSubmit={(field) => actions.setNickname(field("nickname"))}
          onClose={onClose}
        >
          <TextField
            label={strings.nicknameLabel}
            name="nickname"
            defaultValue={member?.nickname}
          />
        </FormDialog>
      )}
      {(dialog === "leave" || dialog === "dissolve") && (
        <FormDialog
          label={exit}
          action={exit}
          danger
          onSubmit={actions[dialog]}
          onDone={() => {
            onClose();
            onLeft?.();
          }}
          onClose={onClose}
        >
          <p>
            {dialog === "leave"
              ? strings.confirmLeave
              : room
                ? strings.confirmDeleteRoom
                : strings.confirmDissolve}
          </p>
        </FormDialog>
      )}
    </div>
  );
}

function MemberList({ conversation }: { conversation: string }): ReactNode {
  const strings = useStrings();
  const [query, setQuery] = useState<string>();
  const members = useMembers(conversation, query);
  return (
    <>
      {(query !== undefined || members.items.length >= searchFrom) && (
        <SearchField
          label={strings.searchMembers}
          value={query ?? ""}
          onChange={setQuery}
        />
      )}
      <PagedList
        {...members}
        label={strings.members}
        empty={strings.noSuchMembers}
        keyOf={({ user }) => user}
      >
        {(member) => <MemberRow conversation={conversation} member={member} />}
      </PagedList>
    </>
  );
}

function MemberRow({
  conversation,
  member,
}: {
  conversation: string;
  member: Member;
}): ReactNode {
  const { strings, MemberMenu } = useConfig();
  const { serverMillis } = useClient();
  const roles = useRights(conversation).info?.policy?.roles ?? {};
  const { user, role, title, nickname, mutedUntilMillis: until } = member;
  const standing = [
    role === Role.OWNER && strings.owner,
    role === Role.MANAGER && strings.manager,
    // A member keeps the name of a role that was deleted.
    Object.hasOwn(roles, title) && title,
    (until < 0 || until > serverMillis) && strings.memberMuted,
  ];
  return (
    <PersonRow
      className="qr-member"
      user={user}
      name={nickname}
      detail={standing.filter(Boolean).join(" · ")}
    >
      <MemberMenu conversation={conversation} user={user} member={member} />
    </PersonRow>
  );
}
