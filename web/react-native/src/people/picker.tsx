import { nameOf, useName, useUserSuggestions } from "@quorate/react/internal";
import { useState, type ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useStrings } from "../config.js";
import { Avatar } from "../ui/avatar.js";
import { Chip } from "../ui/buttons.js";
import { ErrorNote, SearchField } from "../ui/fields.js";
import { Hint, Item } from "../ui/item.js";
import { layout } from "../ui/layout.js";

/** Chooses users among friends and shared groups, or by their id. It lists at most 50, and does not scroll by itself. */
export function UserPicker({
  value,
  onChange,
}: {
  value: string[];
  onChange: (users: string[]) => void;
}): ReactNode {
  const strings = useStrings();
  const [text, setText] = useState("");
  const { items, loading, error } = useUserSuggestions(text);
  const id = text.trim();
  const toggle = (user: string) => {
    setText("");
    onChange(
      value.includes(user)
        ? value.filter((one) => one !== user)
        : [...value, user],
    );
  };
  return (
    <>
      <SearchField
        label={strings.nameOrId}
        value={text}
        onChangeText={setText}
      />
      <View style={styles.chosen}>
        {value.map((user) => (
          <Chosen key={user} user={user} onRemove={() => toggle(user)} />
        ))}
        <ErrorNote error={error} />
      </View>
      {items.map((person) => (
        <Item
          key={person.user}
          role="checkbox"
          label={nameOf(person)}
          detail={nameOf(person) === person.user ? "" : person.user}
          checked={value.includes(person.user)}
          leading={
            <Avatar
              id={person.user}
              name={nameOf(person)}
              url={person.profile?.avatar}
            />
          }
          onPress={() => toggle(person.user)}
        />
      ))}
      {id !== "" && !loading && !items.some(({ user }) => user === id) && (
        <Item
          icon="addPerson"
          label={id}
          detail={strings.useAsId}
          onPress={() => toggle(id)}
        />
      )}
      {id === "" && !loading && items.length === 0 && (
        <Hint>{strings.findUsersHint}</Hint>
      )}
    </>
  );
}

function Chosen({
  user,
  onRemove,
}: {
  user: string;
  onRemove: () => void;
}): ReactNode {
  const name = useName(user);
  return (
    <Chip
      icon="close"
      label={name}
      aria-label={`${useStrings().remove} ${name}`}
      onPress={onRemove}
    />
  );
}

const styles = StyleSheet.create({
  chosen: { ...layout.wrap, paddingHorizontal: 16, paddingBottom: 4 },
});
