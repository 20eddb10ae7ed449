// Who is signed in. Each tab has its own sessionStorage, so each can be another user.
import type { Client, Options, Store } from "@quorate/client";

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
    body && {
      method: "POST",
      body: body instanceof Blob ? body : JSON.stringify(body),
    },
  );
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as T;
}

/** Signs in under any name. A real app checks a password here. */
export async function signIn(user: string): Promise<Account> {
  const cluster = await backend<{ app: string; servers: string[] }>("/cluster");
  sessionStorage.setItem("user", user);
  const locale = document.documentElement.lang; // that of a new user's sample chats
  const token = async () =>
    (await backend<{ token: string }>("/token", { user, locale })).token;
  const options = { ...cluster, token, device: browserName(), platform: "web" };
  return { user, options };
}

/** The tabs of a browser are one device, so a sign-out in one of them ends all that have the same user. */
function browserName(): string {
  const name =
    localStorage.getItem("device") ??
    `browser-${crypto.randomUUID().slice(0, 6)}`;
  localStorage.setItem("device", name);
  return name;
}

/** Stores a profile or group photo with the app's own server, and returns its path. */
export async function uploadAvatar(photo: Blob): Promise<string> {
  return (await backend<{ path: string }>("/files", photo)).path;
}

/** Reports whether the page's address is a sign-in link. */
export function isLink(): boolean {
  return new URLSearchParams(location.hash.slice(1)).has("token");
}

/** Returns the account of a sign-in link, or the one that this tab had before a reload. */
export async function restoreAccount(): Promise<Account | undefined> {
  if (isLink()) {
    sessionStorage.setItem("link", location.hash.slice(1));
    sessionStorage.removeItem("link-still-works");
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
        options: {
          app,
          token,
          servers: [location.origin],
          device: deviceOf(token),
          platform: "web",
        },
      }
    : undefined;
}

/** Names a device for a token that names none, as those of older links do. Only a device can sign out. */
function deviceOf(token: string): string | undefined {
  try {
    const payload = token.split(".")[1]!.replace(/-/g, "+").replace(/_/g, "/");
    const { dev, jti, iat } = JSON.parse(atob(payload)) as {
      dev?: string;
      jti?: string;
      iat?: number;
    };
    return dev ? undefined : `link-${jti ?? iat}`.slice(0, 32);
  } catch {
    return undefined; // the node will say what is wrong with the token
  }
}

/** How long a sign-out waits for a node. */
const signOutMillis = 5000;

/** Tells the user's other tabs of a sign-out that no node could. */
const tabs = new BroadcastChannel("quorate sign-out");

/** Signs this device out, which revokes a sign-in link, and deletes what the browser has stored. */
export async function signOut(
  user: string,
  client: Client,
  store: Store,
): Promise<void> {
  await client
    .signOut({}, { signal: AbortSignal.timeout(signOutMillis) })
    .catch(() => {
      tabs.postMessage(user);
      if (needsLink) sessionStorage.setItem("link-still-works", "yes");
    });
  await leave(client, store);
}

/** Follows a sign-out in another tab, until the returned function is called. */
export function followSignOut(
  user: string,
  client: Client,
  store: Store,
): () => void {
  const listener = ({ data }: MessageEvent) => {
    if (data === user) void leave(client, store);
  };
  tabs.addEventListener("message", listener);
  return () => tabs.removeEventListener("message", listener);
}

/** Deletes the stored chats, and keeps a reload from signing in again. A link stays, because a node refuses it with the reason. */
export async function forget(store: Store): Promise<void> {
  sessionStorage.removeItem("user");
  sessionStorage.removeItem("welcomed");
  await store.clear();
}

async function leave(client: Client, store: Store): Promise<void> {
  sessionStorage.removeItem("link");
  try {
    await client.close();
    await forget(store);
  } finally {
    location.replace(location.pathname);
  }
}

/** Reports whether this tab's last sign-out has reached no node. */
export function linkStillWorks(): boolean {
  return sessionStorage.getItem("link-still-works") !== null;
}
