import { storage } from "@quorate/react-native/expo/storage";

/** The demo's back end of "make run". It signs in anybody, so it listens only on the computer's loopback address. */
const backend = String(
  process.env.EXPO_PUBLIC_BACKEND ?? "http://127.0.0.1:7404",
);
const key = "example-account";

/** Who is signed in, and where. It is stored, so that the app also starts offline. */
export interface Account {
  user: string;
  app: string;
  servers: string[];
  /** The token of a sign-in link. Without it, the back end signs tokens. */
  token?: string;
}

async function ask<T>(path: string, body?: object): Promise<T> {
  const response = await fetch(
    backend + path,
    body && { method: "POST", body: JSON.stringify(body) },
  ).catch((cause) => {
    throw new Error(`Cannot reach ${backend}. Is "make run" running?`, {
      cause,
    });
  });
  if (!response.ok) throw new Error(await response.text());
  return (await response.json()) as T;
}

/** A real app asks its own server here, which checks the user's session. */
export async function fetchToken(user: string): Promise<string> {
  return (await ask<{ token: string }>("/token", { user })).token;
}

function accountOfLink(link: string): Account {
  const { origin, hash } = new URL(link);
  const { user, app, token } = Object.fromEntries(
    new URLSearchParams(hash.slice(1)),
  );
  if (!user || !app || !token)
    throw new Error('This is not a whole link from "quorate user link".');
  return { user, app, token, servers: [origin] };
}

async function accountOfName(user: string): Promise<Account> {
  const { app, servers } = await ask<Omit<Account, "user">>("/cluster");
  return { user, app, servers };
}

/** Signs in with a name, or with a link from "quorate user link". */
export async function signIn(input: string): Promise<Account> {
  const account = /^https?:/.test(input)
    ? accountOfLink(input)
    : await accountOfName(input);
  await storage.setItem(key, JSON.stringify(account));
  return account;
}

export async function restoreAccount(): Promise<Account | null> {
  return JSON.parse((await storage.getItem(key)) ?? "null") as Account | null;
}

export async function forgetAccount(): Promise<void> {
  await storage.removeItem(key);
}
