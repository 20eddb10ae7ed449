import { useAction, useCreateChat } from "@quorate/react/internal";
import { useState, type ReactNode } from "react";
import { ScrollView, View } from "react-native";
import { useStrings } from "../config.js";
import { UserPicker } from "../people/picker.js";
import type { ScreenProps } from "../route.js";
import { Button } from "../ui/buttons.js";
import { ErrorNote, Input } from "../ui/fields.js";
import { layout } from "../ui/layout.js";
import { Screen } from "../ui/screen.js";

/** Starts a direct chat with one person, or a private group with several or with a name. */
export function NewChatScreen(props: ScreenProps): ReactNode {
  const strings = useStrings();
  const create = useCreateChat();
  const { busy, error, run } = useAction();
  const [members, setMembers] = useState<string[]>([]);
  const [name, setName] = useState("");
  const start = () => {
    let conversation: string;
    run(
      async () => (conversation = await create({ members, name: name.trim() })),
      () =>
        props.navigate?.(
          { screen: "conversation", conversation },
          { reset: true },
        ),
    );
  };
  return (
    <Screen {...props} title={strings.newChat}>
      <ScrollView keyboardShouldPersistTaps="handled">
        <UserPicker value={members} onChange={setMembers} />
      </ScrollView>
      {members.length > 0 && (
        <View style={layout.padded}>
          <Input
            label={strings.groupName}
            placeholder={`${strings.groupName} (${strings.optional})`}
            value={name}
            onChangeText={setName}
          />
          <ErrorNote error={error} />
          <Button
            primary
            label={strings.start}
            disabled={busy}
            onPress={start}
          />
        </View>
      )}
    </Screen>
  );
}
