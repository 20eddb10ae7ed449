import { QuorateError } from "@quorate/client";
import { en, errorText, zh } from "@quorate/react";
import { useEffect, useState, type ReactNode } from "react";
import { linkStillWorks, needsLink, signIn, type Account } from "./account.js";
import type { Preferences } from "./preferences.js";

interface Props {
  preferences: Preferences;
  error?: Error;
  onSignedIn?: (account: Account) => void;
}

/** Asks for a name, or says how to get a sign-in link. */
export function SignIn({
  preferences,
  error: initialError,
  onSignedIn,
}: Props): ReactNode {
  const { texts, locale, theme, switchLanguage } = preferences;
  const [name, setName] = useState("");
  const [error, setError] = useState(initialError);
  useEffect(() => {
    document.title = "Quorate chat"; // without the name and the unread count of who was signed in
  }, []);
  return (
    <div className="qr-root sign-in" data-theme={theme}>
      <form
        className="qr-form"
        onSubmit={(event) => {
          event.preventDefault();
          signIn(name.trim()).then(onSignedIn, setError);
        }}
      >
        <svg className="logo" viewBox="0 0 24 24" aria-hidden>
          <path d="M12 6a6 6 0 1 0 0 12h6v-6a6 6 0 0 0-6-6z" />
        </svg>
        <h1>{texts.welcome}</h1>
        {needsLink ? (
          <p>
            {texts.askForLink} <code>quorate user link NAME</code>
          </p>
        ) : (
          <>
            <p>{texts.anyName}</p>
            <label className="qr-field">
              {texts.name}
              <input
                value={name}
                onChange={({ target }) => setName(target.value)}
                required
                maxLength={32}
                pattern="[^,，、،]*[^,，、،\s][^,，、،]*"
                title={texts.nameRule}
                placeholder="tom"
                autoComplete="off"
                autoCapitalize="none"
                autoFocus
              />
            </label>
            <button className="qr-button qr-primary">{texts.signIn}</button>
          </>
        )}
        {linkStillWorks() && (
          <div className="qr-danger" role="alert">
            {texts.linkStillWorks}
          </div>
        )}
        {error && (
          <div className="qr-danger" role="alert">
            {error instanceof QuorateError && error.ended && !error.ban
              ? texts.signedOut
              : errorText(error, locale.startsWith("zh") ? zh : en)}
          </div>
        )}
      </form>
      <button lang={texts.otherLocale} onClick={switchLanguage}>
        {texts.otherLanguage}
      </button>
    </div>
  );
}
