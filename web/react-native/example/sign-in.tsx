import { useState, type ReactNode } from "react";
import {
  Button,
  StyleSheet,
  Text,
  TextInput,
  View,
  useColorScheme,
} from "react-native";
import { signIn, type Account } from "./account";

export function SignIn({
  onSignIn,
}: {
  onSignIn: (account: Account) => void;
}): ReactNode {
  const dark = useColorScheme() === "dark";
  const color = dark ? "#eee" : "#111";
  const [input, setInput] = useState("");
  const [error, setError] = useState<Error>();
  const submit = () => void signIn(input.trim()).then(onSignIn, setError);
  return (
    <View style={[styles.page, { backgroundColor: dark ? "#111" : "#fff" }]}>
      <Text role="heading" style={{ color, fontSize: 28 }}>
        Quorate
      </Text>
      <TextInput
        aria-label="Name or sign-in link"
        placeholder="Name or sign-in link"
        placeholderTextColor="#888"
        autoCapitalize="none"
        autoCorrect={false}
        style={[styles.input, { color }]}
        value={input}
        onChangeText={setInput}
        onSubmitEditing={submit}
      />
      <Button title="Sign in" disabled={!input.trim()} onPress={submit} />
      {error && (
        <Text role="alert" style={{ color }}>
          {error.message}
        </Text>
      )}
    </View>
  );
}

const styles = StyleSheet.create({
  page: { flex: 1, gap: 16, padding: 24, paddingTop: 120 },
  input: { borderWidth: 1, borderColor: "#888", borderRadius: 8, padding: 12 },
});
