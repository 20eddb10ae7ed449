// The browser's half of single sign-on. The tab keeps the attempt, so any node can finish it, and no other browser can.
import { Api } from "./api.js";

const attemptName = "quorate.sso-attempt";
/** Set after a sign-out or a refusal, so that the provider lets somebody else log in. */
const switchName = "quorate.sso-switch";
/** The fragment of a link that starts single sign-on. */
const startHash = "#sso";
const anonymous = new Api("");

interface Attempt {
  state: string;
  verifier: string;
  /** The page to return to. */
  hash: string;
}

/** Returns the URL at which the console has single sign-on, or "". */
export async function ssoUrl(): Promise<string> {
  return (await anonymous.call<{ url: string }>("GET", "/console/sso")).url;
}

/** Makes the provider ask who signs in next, even if it still has a session. */
export function forgetPerson(): void {
  sessionStorage.setItem(switchName, "yes");
}

/** Leaves for the provider. At another origin, it first goes to `url`, whose storage must hold the attempt. */
export async function startSso(url = location.href): Promise<void> {
  if (new URL(url).origin !== location.origin)
    return location.assign(url + startHash);
  const { url: provider, ...attempt } = await anonymous.call<
    Omit<Attempt, "hash"> & { url: string }
  >("POST", "/console/sso/start", {
    reauthenticate: sessionStorage.getItem(switchName) !== null,
  });
  sessionStorage.setItem(
    attemptName,
    JSON.stringify({ ...attempt, hash: location.hash }),
  );
  location.assign(provider);
}

/**
 * Does what the page's URL asks for, and takes that out of the address bar: it starts single sign-on, or finishes it.
 * It resolves with the session's key, or with "" if it leaves for the provider. For other URLs it returns undefined.
 */
export function continueSso(signedIn: boolean): Promise<string> | undefined {
  const response = new URLSearchParams(location.search);
  if (response.has("code") || response.has("error")) return finish(response);
  if (location.hash !== startHash) return undefined;
  history.replaceState(null, "", location.pathname);
  return signedIn ? undefined : startSso().then(() => "");
}

async function finish(response: URLSearchParams): Promise<string> {
  const attempt = JSON.parse(
    sessionStorage.getItem(attemptName) ?? "null",
  ) as Attempt | null;
  sessionStorage.removeItem(attemptName);
  history.replaceState(null, "", location.pathname + (attempt?.hash ?? ""));
  if (attempt?.state !== response.get("state"))
    throw new Error("this tab did not start it. Try again");
  forgetPerson(); // unless it succeeds
  const error = response.get("error");
  if (error)
    throw new Error(
      `the identity provider says “${response.get("error_description") ?? error}”`,
    );
  const { key } = await anonymous.call<{ key: string }>(
    "POST",
    "/console/sso/finish",
    { code: response.get("code"), verifier: attempt.verifier },
  );
  sessionStorage.removeItem(switchName);
  return key;
}
