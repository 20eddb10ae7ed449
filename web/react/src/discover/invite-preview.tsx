import { codeOf } from "@quorate/client";
import type { ReactNode } from "react";
import { useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useInviteLink } from "../hooks/discover/invites.js";
import { useName } from "../hooks/people.js";
import { ErrorNote, FormDialog } from "../people/form.js";
import { GroupCard } from "../people/group-card.js";
import type { InvitePreviewProps } from "./props.js";

export function InvitePreview({
  code,
  onJoined,
  onClose,
}: InvitePreviewProps): ReactNode {
  const strings = useStrings();
  const { link, error, join } = useInviteLink(code);
  const inviter = useName(link?.by);
  const explain = (error: Error) =>
    ["not_found", "gone", "invalid"].includes(codeOf(error) ?? "")
      ? new Error(strings.deadLink)
      : error;
  if (!link?.group)
    return (
      <Dialog label={strings.inviteLink} onClose={onClose}>
        {error ? (
          <ErrorNote error={explain(error)} />
        ) : (
          <p>{strings.loading}</p>
        )}
      </Dialog>
    );
  return (
    <FormDialog
      label={strings.inviteLink}
      action={link.member ? strings.openGroup : strings.joinGroup}
      onSubmit={() =>
        join().catch((error: Error) => Promise.reject(explain(error)))
      }
      onDone={() => {
        onClose();
        onJoined?.(link.conversation);
      }}
      onClose={onClose}
    >
      <GroupCard info={link.group} />
      <p>{link.member ? strings.alreadyMember : strings.invitedBy(inviter)}</p>
    </FormDialog>
  );
}
