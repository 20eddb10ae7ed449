import { Audience, Befriend, type Device } from "@quorate/client";
import { useState, type ReactNode } from "react";
import { AlertSettings } from "../alerts/settings.js";
import { useConfig } from "../config.js";
import {
  useDevices,
  useOwnProfile,
  type ProfileChanges,
} from "../hooks/people/account.js";
import { useAction } from "../hooks/people/action.js";
import { useStored } from "../hooks/stored.js";
import { Icon, IconButton } from "../icon.js";
import { describeDevice } from "./device-name.js";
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
      {useConfig().alerts && <AlertSettings />}
      <DeviceList />
    </div>
  );
}

function ProfileForm(): ReactNode {
  const { strings } = useConfig();
  const { person, save } = useOwnProfile();
  const { busy, error, run } = useAction();
  // What the user has typed outlives the form, which a switch of tabs unmounts.
  const [unsaved, setUnsaved] = useStored<ProfileChanges>("profile");
  const [saved, setSaved] = useState<ProfileChanges>();
  const [seen, setSeen] = useState(person);
  // The saved values stand in until the cluster has sent the new profile.
  if (seen !== person) {
    setSeen(person);
    if (saved) setSaved({});
  }
  if (!person) return <p className="qr-hint">{strings.loading}</p>;
  const { user, profile, presence } = person;
  const shown = { ...profile, status: presence?.status, ...saved, ...unsaved };
  const change = (fields: ProfileChanges) =>
    setUnsaved((earlier) => ({ ...earlier, ...fields }));
  return (
    <form
      className="qr-form"
      aria-label={strings.profile}
      onSubmit={(event) => {
        event.preventDefault();
        run(async () => {
          await save(unsaved ?? {});
          setSaved({ ...saved, ...unsaved });
          setUnsaved((now) => (now === unsaved ? undefined : now));
        });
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
        <small role="status">{saved && !unsaved && strings.changesSaved}</small>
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
  const [ending, setEnding] = useState<Device | "others">();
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
            <b dir="auto">{describeDevice(device, strings).title}</b>
            <small>
              {[describeDevice(device, strings).detail, stateOf(device)]
                .filter(Boolean)
                .join(" · ")}
            </small>
            <small>
              {strings.signedInAt(formats.recent(device.signedInMillis))}
            </small>
          </span>
          {!device.current && (
            <IconButton
              icon="close"
              label={`${strings.signOutDevice} ${describeDevice(device, strings).title}`}
              onClick={() => setEnding(device)}
            />
          )}
        </div>
      ))}
      <ErrorNote error={error} />
      {items.length === 0 && !loading && !error && (
        <small>{strings.noDevices}</small>
      )}
      {items.length > 1 && items.some(({ current }) => current) && (
        <Button className="qr-danger" onClick={() => setEnding("others")}>
          {strings.signOutOthers}
        </Button>
      )}
      {ending && (
        <FormDialog
          label={
            ending === "others"
              ? strings.signOutOthers
              : describeDevice(ending, strings).title
          }
          action={strings.signOutDevice}
          danger
          onSubmit={() =>
            signOut(
              ending === "others" ? { others: true } : { device: ending.name },
            )
          }
          onClose={() => setEnding(undefined)}
        >
          <p>{strings.confirmSignOut}</p>
        </FormDialog>
      )}
    </section>
  );
}
