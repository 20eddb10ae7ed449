import { Befriend, Online } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { useFeatures } from "../hooks/features.js";
import { usePerson } from "../hooks/people.js";
import { useAction } from "../hooks/people/action.js";
import { useContact, useContactActions } from "../hooks/people/contact.js";
import { isKnown } from "../hooks/people/suggestions.js";
import { useUser } from "../hooks/provider.js";
import { useNavigation } from "../navigation.js";
import { CopyableId } from "./copyable-id.js";
import { Button, ErrorNote, FormDialog, TextField } from "./form.js";
import { presenceText } from "./presence.js";
import type { ProfileDialogProps } from "./props.js";

export function ProfileDialog({
  user,
  onClose,
}: ProfileDialogProps): ReactNode {
  const { strings, formats, Avatar, AccountSettings } = useConfig();
  const person = usePerson(user);
  const { profile, presence } = person ?? {};
  const { contact, loaded, error } = useContact(user);
  const own = useUser() === user;
  const name = profile?.name || user;
  return (
    <Dialog label={strings.profile} onClose={onClose}>
      {own ? (
        <AccountSettings />
      ) : (
        <>
          <div className="qr-row qr-identity">
            <Avatar
              id={user}
              name={name}
              url={profile?.avatar}
              online={presence?.online === Online.YES}
            />
            <div className="qr-row-body">
              <b dir="auto">
                {contact?.remark ? `${contact.remark} (${name})` : name}
              </b>
              <CopyableId id={user} />
              <small>
                {/* Every id has a profile, so this is the only sign of a typing error. */}
                {presence?.online && !isKnown(person!)
                  ? strings.neverSignedIn
                  : presenceText(presence, strings, formats)}
              </small>
            </div>
          </div>
          {presence?.status && <p dir="auto">{presence.status}</p>}
          <ErrorNote error={error} />
          {loaded && (
            <Actions
              user={user}
              name={contact?.remark || name}
              contact={contact}
              takesRequests={profile?.befriend !== Befriend.NOBODY}
              onClose={onClose}
            />
          )}
        </>
      )}
    </Dialog>
  );
}

function Actions({
  user,
  name,
  contact,
  takesRequests,
  onClose,
}: ProfileDialogProps & {
  name: string;
  contact: ReturnType<typeof useContact>["contact"];
  takesRequests: boolean;
}): ReactNode {
  const { strings, CallButtons, ReportDialog } = useConfig();
  const { openChat } = useNavigation();
  const actions = useContactActions(user);
  const features = useFeatures();
  const { error, run } = useAction();
  const [asking, ask] = useState<
    "add" | "remark" | "unfriend" | "block" | "report"
  >();
  const close = () => ask(undefined);
  const { friend, blocked, sent, received, remark } = contact ?? {};
  const stranger = !friend && !blocked && !sent && !received;
  const message = async () => {
    const id = await actions.openChat();
    onClose();
    openChat!(id);
  };
  const note = blocked
    ? strings.deniedBlocked
    : received
      ? [strings.wantsFriendship, received.text].filter(Boolean).join(": ")
      : sent
        ? strings.requestSent
        : stranger && !takesRequests && strings.errorNoRequests;
  return (
    <>
      {note && (
        <p className="qr-profile-note" role="status" dir="auto">
          {note}
        </p>
      )}
      <div className="qr-profile-actions">
        {openChat && features.newChat && !blocked && (
          <Button className="qr-primary" onClick={() => run(message)}>
            {strings.sendMessageTo}
          </Button>
        )}
        {!blocked && <CallButtons user={user} onCall={onClose} />}
        {stranger && takesRequests && (
          <Button onClick={() => ask("add")}>{strings.addFriend}</Button>
        )}
        {received && (
          <>
            <Button onClick={() => run(() => actions.decide(true))}>
              {strings.acceptRequest}
            </Button>
            <Button onClick={() => run(() => actions.decide(false))}>
              {strings.declineRequest}
            </Button>
          </>
        )}
        {sent && (
          <Button onClick={() => run(actions.removeFriend)}>
            {strings.withdrawRequest}
          </Button>
        )}
        {friend && (
          <Button onClick={() => ask("remark")}>{strings.setRemark}</Button>
        )}
        {blocked && (
          <Button onClick={() => run(() => actions.setBlocked(false))}>
            {strings.unblock}
          </Button>
        )}
      </div>
      <div className="qr-profile-actions qr-danger">
        {friend && (
          <Button onClick={() => ask("unfriend")}>
            {strings.removeFriend}
          </Button>
        )}
        {!blocked && (
          <Button onClick={() => ask("block")}>{strings.block}</Button>
        )}
        {features.report && (
          <Button onClick={() => ask("report")}>
            {strings.reportUserAction}
          </Button>
        )}
      </div>
      <ErrorNote error={error} />
      {asking === "add" && (
        <FormDialog
          label={strings.addFriend}
          action={strings.sendRequest}
          onSubmit={(field) => actions.addFriend(field("note"))}
          onClose={close}
        >
          <TextField
            label={strings.requestNote}
            name="note"
            placeholder={strings.optional}
          />
        </FormDialog>
      )}
      {asking === "remark" && (
        <FormDialog
          label={strings.setRemark}
          action={strings.save}
          onSubmit={(field) => actions.setRemark(field("remark"))}
          onClose={close}
        >
          <TextField
            label={strings.remarkLabel}
            name="remark"
            defaultValue={remark}
          />
        </FormDialog>
      )}
      {asking === "unfriend" && (
        <FormDialog
          label={strings.removeFriend}
          action={strings.remove}
          danger
          onSubmit={actions.removeFriend}
          onClose={close}
        >
          <p>{strings.confirmUnfriend(name)}</p>
        </FormDialog>
      )}
      {asking === "block" && (
        <FormDialog
          label={`${strings.block} ${name}`}
          action={strings.block}
          danger
          onSubmit={() => actions.setBlocked(true)}
          onClose={close}
        >
          <p>{strings.confirmBlock}</p>
        </FormDialog>
      )}
      {asking === "report" && (
        <ReportDialog target={{ user }} onClose={close} />
      )}
    </>
  );
}
