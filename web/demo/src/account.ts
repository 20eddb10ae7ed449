// Who is signed in. Each tab has its own sessionStorage, so each can be another user.
import type { Options } from "@quorate/client";

/** A user, and how their client connects. */
export interface Account {
  user: string;
  options: Options;
}

/** Nodes serve the page under /chat/ without a back end. Users come there with a link from "quorate user link". */
export const needsLink = location.pathname.startsWith("/chat/");

/** Calls the app's own server, which here is "quorate dev". Only that has the app's key. */
async function backend<T>(path: string, body?: object): Promise<T> {
  const response = await fetch(
    path,
    body && { method: "POST", body: JSON.stringify(body) },
  );
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as T;
}

/** Signs in under any name. A real app checks a password here. */
export async function signIn(user: string): Promise<Account> {
  const cluster = await backend<{ app: string; servers: string[] }>("/cluster");
  sessionStorage.setItem("user", user);
  const token = async () =>
    (await backend<{ token: string }>("/token", { user })).token;
  return { user, options: { ...cluster, token, platform: "web" } };
}

/** Reports whether the page's address is a sign-in link. */
export function isLink(): boolean {
  return new URLSearchParams(location.hash.slice(1)).has("token");
}

/** Returns the account of a sign-in link, or the one that this tab had before a reload. */
export async function restoreAccount(): Promise<Account | undefined> {
  if (isLink()) {
    sessionStorage.setItem("link", location.hash.slice(1));
    history.replaceState(null, "", location.pathname);
  }
  if (!needsLink) {
    const user = sessionStorage.getItem("user");
    return user ? signIn(user) : undefined;
  }
  const { app, user, token } = Object.fromEntries(
    new URLSearchParams(sessionStorage.getItem("link") ?? ""),
  );
  return app && user && token
    ? {
        user,
        options: { app, token, servers: [location.origin], platform: "web" },
      }
    : undefined;
}

/** Forgets the account, and returns to the first page. */
export function forgetAccount(): void {
  sessionStorage.removeItem("user");
  sessionStorage.removeItem("link");
  location.replace(location.pathname);
}
