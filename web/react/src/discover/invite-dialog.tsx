import type { InviteLink } from "@quorate/client";
import { useRef, useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useInvitations } from "../hooks/discover/invitations.js";
import { useInviteActions, useInviteLinks } from "../hooks/discover/invites.js";
import { useMembers } from "../hooks/members.js";
import { useName } from "../hooks/people.js";
import { useAction } from "../hooks/people/action.js";
import { IconButton } from "../icon.js";
import { PagedList } from "../paged-list.js";
import {
  Button,
  ErrorNote,
  FormDialog,
  SelectField,
  TextField,
} from "../people/form.js";
import { PersonRow } from "../people/person-row.js";
import type { InviteDialogProps } from "./props.js";

const day = 86_400;

export function InviteDialog({
  conversation,
  onClose,
}: InviteDialogProps): ReactNode {
  const strings = useStrings();
  const [links, showLinks] = useState(true);
  return (
    <Dialog
      label={strings.invite}
      className="qr-people-dialog qr-discover qr-invites"
      onClose={onClose}
    >
      <div className="qr-segments">
        <Button aria-pressed={links} onClick={() => showLinks(true)}>
          {strings.inviteLinks}
        </Button>
        <Button aria-pressed={!links} onClick={() => showLinks(false)}>
          {strings.invitations}
        </Button>
      </div>
      {links ? (
        <Links conversation={conversation} />
      ) : (
        <Invitations conversation={conversation} />
      )}
    </Dialog>
  );
}

function Links({ conversation }: { conversation: string }): ReactNode {
  const strings = useStrings();
  const links = useInviteLinks(conversation);
  const { createLink, revokeLink } = useInviteActions(conversation);
  const { busy, error, run } = useAction();
  const [ttlSeconds, setTtl] = useState(7 * day);
  const [maxUses, setMaxUses] = useState(0);
  const [revoking, setRevoking] = useState("");
  return (
    <>
      <div className="qr-settings-rows">
        <SelectField
          label={strings.linkLifetime}
          value={ttlSeconds}
          onChange={setTtl}
          options={[3600, day, 7 * day, 30 * day, 0].map((n) => [
            n,
            n ? strings.lifetime(n) : strings.unlimited,
          ])}
        />
        <SelectField
          label={strings.linkMaxUses}
          value={maxUses}
          onChange={setMaxUses}
          options={[1, 10, 100, 0].map((n) => [
            n,
            n ? `${n}` : strings.unlimited,
          ])}
        />
      </div>
      <Button
        className="qr-primary"
        aria-disabled={busy}
        onClick={() =>
          run(() => createLink({ ttlSeconds, maxUses }), links.reload)
        }
      >
        {strings.createLink}
      </Button>
      <ErrorNote error={error} />
      <PagedList
        {...links}
        label={strings.inviteLinks}
        empty={strings.noLinks}
        keyOf={({ inviteCode }) => inviteCode}
      >
        {(link) => (
          <LinkRow link={link} onRevoke={() => setRevoking(link.inviteCode)} />
        )}
      </PagedList>
      {revoking && (
        <FormDialog
          label={strings.revokeLink}
          action={strings.revokeLink}
          danger
          onSubmit={() => revokeLink(revoking).finally(links.reload)}
          onClose={() => setRevoking("")}
        >
          <p>{strings.confirmRevokeLink}</p>
        </FormDialog>
      )}
    </>
  );
}

function LinkRow({
  link,
  onRevoke,
}: {
  link: InviteLink;
  onRevoke: () => void;
}): ReactNode {
  const { strings, formats, inviteUrl } = useConfig();
  const field = useRef<HTMLInputElement>(null);
  const [copied, setCopied] = useState(false);
  const url = inviteUrl?.(link.inviteCode) ?? link.inviteCode;
  const terms = [
    useName(link.by),
    strings.linkUses(link.uses, link.maxUses),
    link.suspended
      ? strings.inviteSuspended
      : link.expiresMillis &&
        strings.validUntil(formats.format("full", link.expiresMillis)),
  ];
  const copy = async () => {
    try {
      await navigator.clipboard.writeText(url);
      setCopied(true);
    } catch {
      // The page has no access to the clipboard, so the user copies the selection.
      field.current?.focus();
    }
  };
  return (
    <div className="qr-invite-link">
      <input
        ref={field}
        readOnly
        dir="ltr"
        aria-label={strings.inviteLink}
        value={url}
        onFocus={({ target }) => target.select()}
      />
      <IconButton
        icon={copied ? "check" : "copy"}
        label={strings.copyLink}
        onClick={() => void copy()}
        onBlur={() => setCopied(false)}
      />
      <IconButton icon="trash" label={strings.revokeLink} onClick={onRevoke} />
      <small>{terms.filter(Boolean).join(" · ")}</small>
    </div>
  );
}

function Invitations({ conversation }: { conversation: string }): ReactNode {
  const { strings, formats } = useConfig();
  const invitations = useInvitations(conversation);
  const { withdraw } = useInviteActions(conversation);
  const { error, run } = useAction();
  const [inviting, setInviting] = useState(false);
  return (
    <>
      <Button className="qr-primary" onClick={() => setInviting(true)}>
        {strings.newInvitation}
      </Button>
      <ErrorNote error={error} />
      <PagedList
        {...invitations}
        label={strings.invitations}
        empty={strings.noInvitations}
        keyOf={({ user }) => user}
      >
        {({ user, declined, suspended, expiresMillis }) => (
          <PersonRow
            user={user}
            detail={
              declined
                ? strings.declined
                : suspended
                  ? strings.inviteSuspended
                  : strings.validUntil(formats.format("full", expiresMillis))
            }
          >
            <Button
              onClick={() =>
                run(() => withdraw(user).finally(invitations.reload))
              }
            >
              {declined ? strings.remove : strings.withdrawInvitation}
            </Button>
          </PersonRow>
        )}
      </PagedList>
      {inviting && (
        <InvitationForm
          conversation={conversation}
          onClose={() => {
            setInviting(false);
            invitations.reload();
          }}
        />
      )}
    </>
  );
}

function InvitationForm({
  conversation,
  onClose,
}: InviteDialogProps): ReactNode {
  const { strings, UserPicker } = useConfig();
  const { invite } = useInviteActions(conversation);
  const members = useMembers(conversation).items;
  const [users, setUsers] = useState<string[]>([]);
  return (
    <FormDialog
      label={strings.newInvitation}
      action={strings.send}
      onSubmit={(field) =>
        users.length > 0
          ? invite(users, field("note"))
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
      <TextField
        label={strings.requestNote}
        name="note"
        placeholder={strings.optional}
      />
    </FormDialog>
  );
}
