import { useCallback, useEffect, useMemo, useState } from "react";
import { Api, type ApiError } from "./api.js";
import { useQuery } from "./query.js";
import {
  ApiContext,
  IdentityContext,
  useApi,
  type Identity,
} from "./session.js";
import { Shell } from "./shell.js";
import { Field, Form } from "./ui/form.js";
import { Loaded, Notice } from "./ui/notice.js";

const storageName = "quorate.operator-key";
/** Set while the key is from a link, which the browser's history may keep. */
const linkedName = "quorate.linked";
const signOutMillis = 5000;

/** Returns this tab's key. One in a sign-in link is taken out of the address bar. */
function currentKey(): string {
  const linked = /^#key=([\w-]+)/.exec(location.hash)?.[1];
  if (linked) {
    sessionStorage.setItem(storageName, linked);
    sessionStorage.setItem(linkedName, "yes");
    history.replaceState(null, "", "#/overview");
  }
  return sessionStorage.getItem(storageName) ?? "";
}

/** Revokes the key if it was made for a link. Returns a warning if a link may still sign in, and otherwise "". */
async function endLink(api: Api): Promise<string> {
  const linked = sessionStorage.getItem(linkedName);
  try {
    const { revoked } = await api.call<{ revoked: boolean }>(
      "POST",
      "/v1/operator/sign-out",
      undefined,
      { signal: AbortSignal.timeout(signOutMillis) },
    );
    return linked && !revoked
      ? "Your link still works, because it has an ordinary operator key. Revoke that key, or clear the browser's history."
      : "";
  } catch (error) {
    const { status, message } = error as ApiError;
    return linked && status !== 401
      ? `Your link may still work: ${message}. Open it and sign out again.`
      : "";
  }
}

/** Shows the console to an operator with a valid key, and otherwise the sign-in form. */
export function SignInGate() {
  const [key, setKey] = useState(currentKey);
  const [reason, setReason] = useState("");
  const api = useMemo(() => new Api(key), [key]);
  const signOut = useCallback((why: string) => {
    sessionStorage.removeItem(storageName);
    sessionStorage.removeItem(linkedName);
    setKey("");
    setReason(why);
  }, []);
  useEffect(() => {
    const changed = () => setKey(currentKey());
    addEventListener("hashchange", changed);
    return () => removeEventListener("hashchange", changed);
  }, []);

  if (key)
    return (
      <ApiContext value={api}>
        <SignedIn key={key} signOut={signOut} />
      </ApiContext>
    );

  const signIn = (typed: string) => {
    if (!/^qop_[\w-]+$/.test(typed))
      return setReason("That is not an operator key. Those begin with qop_.");
    sessionStorage.setItem(storageName, typed);
    setKey(typed);
  };
  return (
    <main className="sign-in">
      <Form
        className="card padded"
        submit={(values) => signIn(values("key").trim())}
      >
        <img src="icon.svg" alt="" width="44" height="44" />
        <h1>Quorate console</h1>
        {reason && <Notice tone="bad">{reason}</Notice>}
        <Field
          label="Operator key"
          name="key"
          type="password"
          autoComplete="current-password"
          required
          autoFocus
        />
        <button className="primary">Sign in</button>
        <p className="muted">
          No key? <code>quorate console</code> prints a link that signs you in.
        </p>
      </Form>
    </main>
  );
}

function SignedIn({ signOut }: { signOut: (reason: string) => void }) {
  const api = useApi();
  const me = useQuery<Identity>("/v1/whoami", { every: 3000 });
  const refused = me.error?.status === 401;
  useEffect(() => {
    if (refused) signOut("This key is wrong, revoked or expired.");
  }, [refused, signOut]);
  if (!me.data)
    return (
      <main className="sign-in">
        <Loaded query={me}>{() => null}</Loaded>
      </main>
    );
  return (
    <IdentityContext value={me.data}>
      <Shell
        outage={me.error}
        signOut={() => void endLink(api).then(signOut)}
      />
    </IdentityContext>
  );
}
