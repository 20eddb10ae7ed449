import { StrictMode, useState, type ReactNode } from "react";
import { createRoot } from "react-dom/client";
import { isLink, restoreAccount, type Account } from "./account.js";
import { Messenger } from "./messenger.js";
import { usePreferences } from "./preferences.js";
import { SignIn } from "./sign-in.js";

function App(restored: { account?: Account; error?: Error }): ReactNode {
  const preferences = usePreferences();
  const [account, setAccount] = useState(restored.account);
  return account ? (
    <Messenger account={account} preferences={preferences} />
  ) : (
    <SignIn
      preferences={preferences}
      error={restored.error}
      onSignedIn={setAccount}
    />
  );
}

// A link that is pasted into an open tab changes only the fragment.
addEventListener("hashchange", () => isLink() && location.reload());

const restored = await restoreAccount().then(
  (account) => ({ account }),
  (error: Error) => ({ error }),
);
createRoot(document.querySelector("main")!).render(
  <StrictMode>
    <App {...restored} />
  </StrictMode>,
);
