import type { JoinRequest, Person } from "@quorate/client";
import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { useChatFields } from "../hooks/chats.js";
import { useAction } from "../hooks/people/action.js";
import { useContactActions } from "../hooks/people/contact.js";
import { useGroupActions } from "../hooks/people/group.js";
import { Button, ErrorNote } from "./form.js";
import { PersonRow } from "./person-row.js";

/** A user, what they ask for, and a button for each answer. */
function Request({
  user,
  person,
  detail,
  note,
  answers,
}: {
  user: string;
  person?: Person;
  detail: string;
  note?: string;
  answers: [text: string, work: () => Promise<unknown>, className?: string][];
}): ReactNode {
  const { busy, error, run } = useAction();
  return (
    <div className="qr-request">
      <PersonRow user={user} person={person} detail={detail} />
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
      user={person.user}
      person={person}
      detail={received ? strings.wantsFriendship : strings.requestSent}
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
      user={user}
      detail={strings.wantsToJoin(title ?? "")}
      note={text}
      answers={[
        [strings.acceptRequest, () => decide(user, true), "qr-primary"],
        [strings.declineRequest, () => decide(user, false)],
      ]}
    />
  );
}
