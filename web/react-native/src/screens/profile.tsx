import {
  presenceText,
  useAction,
  useContact,
  useContactActions,
  useFeatures,
  usePerson,
  useUser,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { ScrollView, View } from "react-native";
import { useConfig, useStrings } from "../config.js";
import { Identity } from "../people/identity.js";
import { ReportSheet } from "../people/report.js";
import type { ScreenProps } from "../route.js";
import { PersonAvatar } from "../ui/avatar.js";
import { ErrorNote } from "../ui/fields.js";
import { Item } from "../ui/item.js";
import { layout } from "../ui/layout.js";
import { Screen, useNavigate } from "../ui/screen.js";
import { Confirm, useOverlay } from "../ui/sheet.js";

/** A user's profile, where they can be blocked and reported. */
export function ProfileScreen({
  user,
  ...props
}: ScreenProps & { user: string }): ReactNode {
  return (
    <Screen key={user} {...props} title={useStrings().profile}>
      <Profile user={user} />
    </Screen>
  );
}

function Profile({ user }: { user: string }): ReactNode {
  const { strings, formats } = useConfig();
  const navigate = useNavigate();
  const { show } = useOverlay();
  const features = useFeatures();
  const other = useUser() !== user;
  const { profile, presence } = usePerson(user) ?? {};
  const { contact, error: unloaded } = useContact(user);
  const { openChat, setBlocked } = useContactActions(user);
  const { error, run } = useAction();
  const name = profile?.name || user;
  const blocked = !!contact?.blocked;
  const write = () => {
    let conversation: string;
    run(
      async () => (conversation = await openChat()),
      () => navigate?.({ screen: "conversation", conversation }),
    );
  };
  const block = () =>
    show(
      <Confirm
        question={strings.confirmBlock}
        action={strings.block}
        onConfirm={() => setBlocked(true)}
      />,
    );
  return (
    <ScrollView>
      <Identity
        avatar={<PersonAvatar user={user} size={88} />}
        name={contact?.remark ? `${contact.remark} (${name})` : name}
        lines={[
          `${strings.idLabel} ${user}`,
          presenceText(presence, strings, formats),
          presence?.status,
          blocked && strings.deniedBlocked,
        ]}
      />
      {other && navigate && !blocked && (
        <Item icon="chat" label={strings.sendMessageTo} onPress={write} />
      )}
      {other && (
        <Item
          icon="ban"
          danger={!blocked}
          label={blocked ? strings.unblock : strings.block}
          onPress={blocked ? () => run(() => setBlocked(false)) : block}
        />
      )}
      {other && features.report && (
        <Item
          danger
          icon="flag"
          label={strings.reportUserTitle}
          onPress={() => show(<ReportSheet target={{ user }} />)}
        />
      )}
      <View style={layout.padded}>
        <ErrorNote error={error ?? unloaded} />
      </View>
    </ScrollView>
  );
}
