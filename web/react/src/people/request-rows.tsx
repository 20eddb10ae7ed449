import type { Invitation, JoinRequest, Person } from "@quorate/client";
import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { GroupLabel } from "../find/found-row.js";
import { useChatFields } from "../hooks/chats.js";
import { useInviteActions } from "../hooks/discover/invites.js";
import { useName } from "../hooks/people.js";
import { useAction } from "../hooks/people/action.js";
import { useContactActions } from "../hooks/people/contact.js";
import { useGroupActions } from "../hooks/people/group.js";
import { useSession } from "../hooks/provider.js";
import { useNavigation } from "../navigation.js";
import { Button, ErrorNote } from "./form.js";
import { PersonRow } from "./person-row.js";

/** Who asks for what, and a button for each answer. */
function Request({
  from,
  note,
  answers,
}: {
  from: ReactNode;
  note?: string;
  answers: [text: string, work: () => Promise<unknown>, className?: string][];
}): ReactNode {
  const { busy, error, run } = useAction();
  return (
    <div className="qr-request">
      {from}
      {note && <p dir="auto">{note}</p>}
      <ErrorNote error={error} />
      <div className="qr-buttons">
        {answers.map(([text, work, className]) => (
          <Button
            key={text}
            className={className}
            aria-disabled={busy}
            onClick={() => run(work)}
          >
            {text}
          </Button>
        ))}
      </div>
    </div>
  );
}

/** A friend request that the user has received or sent. */
export function FriendRequestRow({ person }: { person: Person }): ReactNode {
  const strings = useStrings();
  const { decide, removeFriend } = useContactActions(person.user);
  const { received, sent } = person.contact ?? {};
  return (
    <Request
      from={
        <PersonRow
          user={person.user}
          person={person}
          detail={received ? strings.wantsFriendship : strings.requestSent}
        />
      }
      note={(received ?? sent)?.text}
      answers={
        received
          ? [
              [strings.acceptRequest, () => decide(true), "qr-primary"],
              [strings.declineRequest, () => decide(false)],
            ]
          : [[strings.withdrawRequest, removeFriend]]
      }
    />
  );
}

const titleField = ["title"] as const;

/** A request to join a group in which the user decides. */
export function JoinRequestRow({
  request: { conversation, user, text },
}: {
  request: JoinRequest;
}): ReactNode {
  const strings = useStrings();
  const { decide } = useGroupActions(conversation);
  const title = useChatFields(conversation, titleField)?.title;
  return (
    <Request
      from={<PersonRow user={user} detail={strings.wantsToJoin(title ?? "")} />}
      note={text}
      answers={[
        [strings.acceptRequest, () => decide(user, true), "qr-primary"],
        [strings.declineRequest, () => decide(user, false)],
      ]}
    />
  );
}

/** An invitation to a group. No event reports that one has expired, so a failed answer calls `onFailed`. */
export function InvitationRow({
  invitation: { conversation, group, by, text },
  onFailed,
}: {
  invitation: Invitation;
  onFailed: () => void;
}): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const { openChat } = useNavigation();
  const { answer } = useInviteActions(conversation);
  const detail = strings.invitedBy(useName(by));
  const decide = (accept: boolean) =>
    answer(accept).then(
      () => accept && openChat?.(conversation),
      (error) => {
        report(error);
        onFailed();
      },
    );
  return (
    <Request
      from={
        <div className="qr-person">
          <span className="qr-row">
            <GroupLabel info={group!} detail={detail} />
          </span>
        </div>
      }
      note={text}
      answers={[
        [strings.acceptRequest, () => decide(true), "qr-primary"],
        [strings.declineRequest, () => decide(false)],
      ]}
    />
  );
}
