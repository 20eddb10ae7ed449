import { Online, Preset, Role, Who, type Member } from "@quorate/client";
import { useCallback, useState, type ReactNode } from "react";
import { useConfig } from "./config.js";
import { Confirm } from "./dialog.js";
import { useConversationInfo, useMembers, usePerson } from "./hooks/index.js";
import { useSession } from "./hooks/provider.js";
import { useRequest } from "./hooks/resource.js";
import { IconButton } from "./icon.js";
import { requireAll, splitUsers } from "./new-chat.js";
import { PagedList } from "./paged-list.js";

/** The props of `Members`. */
export interface MembersProps {
  conversation: string;
  /** Called after the user has left the group. */
  onLeft?: () => void;
}

const lowestRole: Partial<Record<Who, Role>> = {
  [Who.MEMBER]: Role.MEMBER,
  [Who.MANAGER]: Role.MANAGER,
  [Who.OWNER]: Role.OWNER,
};

/** A conversation's members with their presence. It offers adding, removing and leaving as the user's rank allows. */
export function Members({ conversation, onLeft }: MembersProps): ReactNode {
  const { strings } = useConfig();
  const { client, user, report } = useSession();
  const members = useMembers(conversation);
  const policy = useConversationInfo(conversation).info?.policy;
  const own = useRequest(
    useCallback(
      (signal: AbortSignal) =>
        client.call("getMembers", { conversation, users: [user] }, { signal }),
      [client, conversation, user],
    ),
  );
  const role =
    (members.items.find((one) => one.user === user) ?? own.value?.members[0])
      ?.role ?? Role.UNSPECIFIED;
  const may = (who = Who.APP) => {
    const lowest = lowestRole[who];
    return lowest !== undefined && role >= lowest;
  };
  const [people, setPeople] = useState("");
  const [removing, setRemoving] = useState<{
    user: string;
    action: string;
    question: string;
  }>();
  const group = client.conversation(conversation);
  const add = () =>
    group
      .add(splitUsers(people))
      .then(requireAll)
      .then(() => setPeople(""), report)
      .finally(members.reload);
  const remove = (id: string) =>
    group
      .remove([id])
      .then(requireAll)
      .then(id === user ? onLeft : members.reload, report);
  return (
    <div className="qr-column">
      {may(policy?.invite) && (
        <form
          className="qr-add-members qr-field"
          onSubmit={(event) => {
            event.preventDefault();
            void add();
          }}
        >
          <input
            aria-label={strings.addPeople}
            placeholder={strings.addPeople}
            title={strings.peopleHint}
            autoCapitalize="none"
            value={people}
            onChange={({ target }) => setPeople(target.value)}
          />
          <button
            className="qr-button"
            disabled={splitUsers(people).length === 0}
          >
            {strings.add}
          </button>
        </form>
      )}
      <PagedList
        {...members}
        label={strings.members}
        keyOf={(member) => member.user}
      >
        {(member) => (
          <MemberRow
            member={member}
            onRemove={
              may(policy?.remove) && member.role < role
                ? (name) =>
                    setRemoving({
                      user: member.user,
                      action: strings.remove,
                      question: strings.confirmRemove(name),
                    })
                : undefined
            }
          />
        )}
      </PagedList>
      {may(Who.MEMBER) && policy && policy.preset !== Preset.PAIR && (
        <button
          type="button"
          className="qr-button qr-danger qr-leave"
          onClick={() =>
            setRemoving({
              user,
              action: strings.leave,
              question: strings.confirmLeave,
            })
          }
        >
          {strings.leave}
        </button>
      )}
      {removing && (
        <Confirm
          {...removing}
          onConfirm={() => void remove(removing.user)}
          onClose={() => setRemoving(undefined)}
        />
      )}
    </div>
  );
}

function MemberRow({
  member,
  onRemove,
}: {
  member: Member;
  onRemove?: (name: string) => void;
}): ReactNode {
  const { strings, Avatar } = useConfig();
  const person = usePerson(member.user);
  const name = member.nickname || person?.profile?.name || member.user;
  return (
    <div className="qr-row qr-member">
      <Avatar
        id={member.user}
        name={name}
        url={person?.profile?.avatar}
        online={person?.presence?.online === Online.YES}
      />
      <span className="qr-row-body">
        <b dir="auto">{name}</b>
        {name !== member.user && <small dir="auto">{member.user}</small>}
      </span>
      {member.role > Role.MEMBER && (
        <small>
          {member.role === Role.OWNER ? strings.owner : strings.manager}
        </small>
      )}
      {onRemove && (
        <IconButton
          icon="close"
          label={`${strings.remove} ${name}`}
          onClick={() => onRemove(name)}
        />
      )}
    </div>
  );
}
