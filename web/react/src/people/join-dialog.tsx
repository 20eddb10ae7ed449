import { Join, Kind, type Info } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { Dialog } from "../dialog.js";
import { useRecentRooms } from "../hooks/calls/recent-rooms.js";
import { inviteCodeOf } from "../hooks/discover/invites.js";
import { useFindGroup, useGroupActions } from "../hooks/people/group.js";
import { useRights } from "../hooks/people/rights.js";
import { Button, FormDialog, TextField } from "./form.js";
import { GroupCard } from "./group-card.js";
import type { JoinDialogProps } from "./props.js";

export function JoinDialog({
  conversation = "",
  info: known,
  ...props
}: JoinDialogProps): ReactNode {
  const { strings, InvitePreview } = useConfig();
  const find = useFindGroup();
  const [found, setFound] = useState(known);
  const [code, setCode] = useState<string>();
  const info = useRights(conversation).info ?? found;
  if (code) return <InvitePreview code={code} {...props} />;
  if (info) return <JoinForm info={info} {...props} />;
  return (
    <FormDialog
      label={strings.findGroup}
      action={strings.lookUp}
      onSubmit={async (field) => {
        const info = await find(field("id"));
        const code = inviteCodeOf(field("id"));
        if (!info && code) return setCode(code);
        if (!info) throw new Error(strings.noSuchGroup);
        setFound(info);
      }}
      onDone={() => {}}
      onClose={props.onClose}
    >
      <TextField
        label={strings.groupId}
        name="id"
        defaultValue={conversation}
        required
        autoCapitalize="none"
      />
      <small>{`${strings.groupIdHint} ${strings.pasteInviteLink}`}</small>
      {!conversation && <RecentRooms {...props} />}
    </FormDialog>
  );
}

function RecentRooms({ onJoined, onClose }: JoinDialogProps): ReactNode {
  const { strings, Avatar } = useConfig();
  const rooms = useRecentRooms();
  if (!onJoined || rooms.length === 0) return null;
  return (
    <section aria-label={strings.recentRooms}>
      <small>{strings.recentRooms}</small>
      {rooms.map(({ id, name }) => (
        <button
          key={id}
          type="button"
          className="qr-row"
          onClick={() => {
            onClose();
            onJoined(id);
          }}
        >
          <Avatar id={id} name={name || id} />
          <span className="qr-row-body">
            <b dir="auto">{name || id}</b>
          </span>
        </button>
      ))}
    </section>
  );
}

function JoinForm({
  info,
  onJoined,
  onClose,
}: { info: Info } & JoinDialogProps): ReactNode {
  const strings = useStrings();
  const { join } = useGroupActions(info.id);
  const [pending, setPending] = useState(false);
  const inside = !!useRights(info.id).member || info.kind === Kind.ROOM;
  const asks = !inside && info.policy?.join === Join.APPROVAL;
  const closed = !inside && !asks && info.policy?.join !== Join.ANYONE;
  const official = info.kind === Kind.SYSTEM;
  const label = official ? strings.officialAccount : strings.findGroup;
  if (closed || (pending && !inside))
    return (
      <Dialog label={label} onClose={onClose}>
        <GroupCard info={info} />
        <p role="status">
          {closed ? strings.errorInvitationOnly : strings.joinPending}
        </p>
        <div className="qr-buttons">
          <Button className="qr-primary" onClick={onClose}>
            {strings.acknowledge}
          </Button>
        </div>
      </Dialog>
    );
  return (
    <FormDialog
      label={label}
      action={
        inside
          ? strings.openGroup
          : asks
            ? strings.askToJoin
            : official
              ? strings.subscribe
              : strings.joinGroup
      }
      onSubmit={async (field) => {
        if (!inside && (await join(field("note"))).pending)
          return setPending(true);
        onClose();
        onJoined?.(info.id);
      }}
      onDone={() => {}}
      onClose={onClose}
    >
      <GroupCard info={info} />
      {asks && (
        <TextField
          label={strings.requestNote}
          name="note"
          placeholder={strings.optional}
        />
      )}
    </FormDialog>
  );
}
