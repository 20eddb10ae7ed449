import type { Info } from "@quorate/client";
import {
  useAction,
  useGroupSettings,
  useRights,
} from "@quorate/react/internal";
import type { ReactNode } from "react";
import { ScrollView, View } from "react-native";
import { useStrings } from "../config.js";
import type { ScreenProps } from "../route.js";
import { Button } from "../ui/buttons.js";
import { Choice } from "../ui/choice.js";
import { ErrorNote, Field, Toggle } from "../ui/fields.js";
import { Heading, Hint } from "../ui/item.js";
import { layout } from "../ui/layout.js";
import { Screen } from "../ui/screen.js";

/** A group's name, announcement and rules, as far as the user may change them. It calls `onBack` once they are saved. */
export function GroupSettingsScreen({
  conversation,
  ...props
}: ScreenProps & { conversation: string }): ReactNode {
  const strings = useStrings();
  const { info, loaded } = useRights(conversation);
  return (
    <Screen key={conversation} {...props} title={strings.groupSettings}>
      {info ? (
        <Form conversation={conversation} info={info} onDone={props.onBack} />
      ) : (
        <Hint>{strings[loaded ? "deniedNotMember" : "loading"]}</Hint>
      )}
    </Screen>
  );
}

function Form({
  conversation,
  info,
  onDone,
}: {
  conversation: string;
  info: Info;
  onDone?: () => void;
}): ReactNode {
  const strings = useStrings();
  const form = useGroupSettings(conversation, info);
  const { busy, error, run } = useAction();
  const save = () => run(() => form.save().then(form.discard), onDone);
  return (
    <>
      <ScrollView keyboardShouldPersistTaps="handled">
        {form.mayChange && (
          <View style={layout.padded}>
            <Field
              label={strings.groupName}
              value={form.shown.name}
              onChangeText={(name) => form.write({ name })}
            />
            <Field
              multiline
              label={strings.announcement}
              value={form.shown.announcement}
              onChangeText={(announcement) => form.write({ announcement })}
            />
          </View>
        )}
        {form.choices.map((choice) => (
          <Choice key={choice.label} {...choice} />
        ))}
        <View style={layout.padded}>
          {form.switches.map((one) => (
            <Toggle key={one.label} {...one} />
          ))}
        </View>
        {form.permissions.length > 0 && (
          <Heading>{strings.morePermissions}</Heading>
        )}
        {form.permissions.map((choice) => (
          <Choice key={choice.label} {...choice} />
        ))}
      </ScrollView>
      <View style={layout.padded}>
        <ErrorNote error={error} />
        <Button primary label={strings.save} disabled={busy} onPress={save} />
      </View>
    </>
  );
}
