import { Role, type Member } from "@quorate/client";
import {
  restrictionOptions,
  useFeatures,
  useGroupActions,
  useMemberMenu,
  useSession,
  type MemberQuestion,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { ChoiceSheet } from "../ui/choice.js";
import { Item } from "../ui/item.js";
import { useNavigate } from "../ui/screen.js";
import { Confirm, Sheet, useOverlay } from "../ui/sheet.js";

/** What the user can do about a member. */
export function MemberMenu({
  conversation,
  member,
}: {
  conversation: string;
  member: Member;
}): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const { show, close } = useOverlay();
  const navigate = useNavigate();
  const { profiles } = useFeatures(conversation);
  const { user } = member;
  const actions = useGroupActions(conversation);
  const { name, roles, items } = useMemberMenu(conversation, user, member);
  const timed = (label: string, run: (seconds: number) => Promise<unknown>) => (
    <ChoiceSheet
      label={label}
      options={restrictionOptions(strings)}
      onChange={(seconds) => void run(seconds).catch(report)}
    />
  );
  const questions: Record<MemberQuestion, ReactNode> = {
    role: (
      <ChoiceSheet
        label={strings.customRole}
        value={member.title}
        options={["", ...roles].map((role) => [role, role || strings.noRole])}
        onChange={(role) => void actions.setTitle(user, role).catch(report)}
      />
    ),
    transfer: (
      <Confirm
        question={strings.confirmTransfer(name)}
        action={strings.makeOwner}
        onConfirm={() => actions.setRank(user, Role.OWNER)}
      />
    ),
    remove: (
      <Confirm
        question={strings.confirmRemove(name)}
        action={strings.remove}
        onConfirm={() => actions.remove(user)}
      />
    ),
    mute: timed(strings.muteMember, (seconds) => actions.mute(user, seconds)),
    ban: timed(strings.confirmBan(name), (seconds) =>
      actions.ban(user, seconds),
    ),
  };
  return (
    <Sheet title={name}>
      {navigate && profiles && (
        <Item
          icon="person"
          label={strings.viewProfile}
          onPress={() => navigate({ screen: "profile", user })}
        />
      )}
      {items.map(({ action, ...item }) => (
        <Item
          key={item.label}
          {...item}
          onPress={() => {
            if (typeof action === "string") return show(questions[action]);
            close();
            action().catch(report);
          }}
        />
      ))}
    </Sheet>
  );
}
