import { ChatProvider, Messenger } from "@quorate/react-native";
import { expoAdapters } from "@quorate/react-native/expo";
import { useEffect, useState, type ReactNode } from "react";
import { Button, StatusBar, useColorScheme } from "react-native";
import {
  fetchToken,
  forgetAccount,
  restoreAccount,
  type Account,
} from "./account";
import { SignIn } from "./sign-in";

export function App(): ReactNode {
  const dark = useColorScheme() === "dark";
  const [account, setAccount] = useState<Account | null>();
  useEffect(() => void restoreAccount().then(setAccount), []);
  const leave = () => void forgetAccount().then(() => setAccount(null));
  return (
    <>
      <StatusBar barStyle={dark ? "light-content" : "dark-content"} />
      {account === null && <SignIn onSignIn={setAccount} />}
      {account && (
        <ChatProvider
          user={account.user}
          options={{
            app: account.app,
            servers: account.servers,
            token: account.token ?? (() => fetchToken(account.user)),
          }}
          adapters={expoAdapters}
        >
          <Messenger actions={<Button title="Switch user" onPress={leave} />} />
        </ChatProvider>
      )}
    </>
  );
}
