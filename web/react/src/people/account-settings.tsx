import { Audience, Befriend, type Device } from "@quorate/client";
import { useEffect, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import {
  useDevices,
  useOwnProfile,
  type ProfileChanges,
} from "../hooks/people/account.js";
import { useAction } from "../hooks/people/action.js";
import { useSession } from "../hooks/provider.js";
import type { Session } from "../hooks/session.js";
import { Icon, IconButton } from "../icon.js";
import {
  Button,
  ErrorNote,
  FormDialog,
  SelectField,
  TextField,
} from "./form.js";
import { CopyableId } from "./copyable-id.js";
import { PhotoField } from "./photo-field.js";

export function AccountSettings(): ReactNode {
  return (
    <div className="qr-account-settings">
      <ProfileForm />
      <DeviceList />
    </div>
  );
}

/** What the user has typed outlives the form, which a switch of tabs unmounts. */
const unsaved = new WeakMap<Session, ProfileChanges>();

function ProfileForm(): ReactNode {
  const { strings } = useConfig();
  const { person, save } = useOwnProfile();
  const { busy, error, run } = useAction();
  const session = useSession();
  const [changes, setChanges] = useState<ProfileChanges>(
    unsaved.get(session) ?? {},
  );
  const [saved, setSaved] = useState<ProfileChanges>();
  useEffect(() => {
    unsaved.set(session, saved === changes ? {} : changes);
  }, [session, saved, changes]);
  const [seen, setSeen] = useState(person);
  // The saved values stand in until the cluster has sent the new profile.
  if (seen !== person) {
    setSeen(person);
    if (saved === changes) {
      const none = {};
      setChanges(none);
      setSaved(none);
    }
  }
  if (!person) return <p className="qr-hint">{strings.loading}</p>;
  const { user, profile, presence } = person;
  const shown = { ...profile, status: presence?.status, ...changes };
  const change = (fields: ProfileChanges) =>
    setChanges((earlier) => ({ ...earlier, ...fields }));
  return (
    <form
      className="qr-form"
      aria-label={strings.profile}
      onSubmit={(event) => {
        event.preventDefault();
        run(
          async () => {
            await save(changes);
            if (unsaved.get(session) === changes) unsaved.delete(session);
          },
          () => setSaved(changes),
        );
      }}
    >
      <PhotoField
        id={user}
        name={shown.name || user}
        url={shown.avatar}
        onChange={(avatar) => change({ avatar })}
      />
      <TextField
        label={strings.displayName}
        placeholder={user}
        value={shown.name ?? ""}
        onChange={({ target }) => change({ name: target.value })}
      />
      <CopyableId id={user} />
      <TextField
        label={strings.statusText}
        placeholder={strings.optional}
        value={shown.status ?? ""}
        onChange={({ target }) => change({ status: target.value })}
      />
      <SelectField
        label={strings.whoAddsMe}
        value={shown.befriend || Befriend.APPROVAL}
        options={[
          [Befriend.APPROVAL, strings.withApproval],
          [Befriend.ANYONE, strings.whoAnyone],
          [Befriend.NOBODY, strings.whoNobody],
        ]}
        onChange={(befriend) => change({ befriend })}
      />
      <SelectField
        label={strings.whoSeesMe}
        value={shown.presence || Audience.EVERYBODY}
        options={[
          [Audience.EVERYBODY, strings.whoAnyone],
          [Audience.FRIENDS, strings.friends],
          [Audience.NOBODY, strings.whoNobody],
        ]}
        onChange={(presence) => change({ presence })}
      />
      <ErrorNote error={error} />
      <div className="qr-buttons">
        <small role="status">{saved === changes && strings.changesSaved}</small>
        <Button type="submit" className="qr-primary" aria-disabled={busy}>
          {strings.save}
        </Button>
      </div>
    </form>
  );
}

function DeviceList(): ReactNode {
  const { strings, formats } = useConfig();
  const { items, loading, error, reload, signOut } = useDevices();
  const [ending, setEnding] = useState<Parameters<typeof signOut>[0]>();
  const stateOf = ({ current, connected, lastLoginMillis }: Device) =>
    current
      ? strings.thisDevice
      : connected
        ? strings.online
        : strings.lastSeen(formats.recent(lastLoginMillis));
  return (
    <section aria-label={strings.devices}>
      <div className="qr-section-header">
        <h2>{strings.devices}</h2>
        <IconButton
          icon="recall"
          label={strings.refreshDevices}
          onClick={reload}
        />
      </div>
      {items.map((device) => (
        <div key={device.name} className="qr-row qr-device">
          <Icon name="device" />
          <span className="qr-row-body">
            <b dir="auto">{device.name}</b>
            <small>{`${device.platform} · ${stateOf(device)}`}</small>
          </span>
          {!device.current && (
            <IconButton
              icon="close"
              label={`${strings.signOutDevice} ${device.name}`}
              onClick={() => setEnding({ device: device.name })}
            />
          )}
        </div>
      ))}
      <ErrorNote error={error} />
      {items.length === 0 && !loading && !error && (
        <small>{strings.noDevices}</small>
      )}
      {items.length > 1 && items.some(({ current }) => current) && (
        <Button
          className="qr-danger"
          onClick={() => setEnding({ others: true })}
        >
          {strings.signOutOthers}
        </Button>
      )}
      {ending && (
        <FormDialog
          label={"device" in ending ? ending.device : strings.signOutOthers}
          action={strings.signOutDevice}
          danger
          onSubmit={() => signOut(ending)}
          onClose={() => setEnding(undefined)}
        >
          <p>{strings.confirmSignOut}</p>
        </FormDialog>
      )}
    </section>
  );
}
