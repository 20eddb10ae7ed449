import { createContext, useContext } from "react";
import type { Api } from "./api.js";

/** The response of GET /v1/whoami. */
export interface Identity {
  name: string;
  read_only: boolean;
  app: string;
  /** The key works only for the reports, users and bans of `app`. */
  moderator?: boolean;
}

/** An app, with the settings that differ from the defaults. */
export interface App {
  id: string;
  name?: string;
  operator?: boolean;
  state?: string;
  settings: Record<string, string>;
  /** The secret that signs events, in the response to the change that generated it. */
  event_secret?: string;
  /** Retention and idle limits that get shorter. */
  shortened?: { setting: string; summary: string }[];
}

/** Names an app, with its id if another app has the same name. */
export function appLabel({ id, name }: App, apps: App[]): string {
  if (!name) return id;
  return apps.some((a) => a.name === name && a.id !== id)
    ? `${name} (${id})`
    : name;
}

/** Provides the API for the selected app. */
export const ApiContext = createContext<Api | undefined>(undefined);

/** Provides the operator who is signed in. */
export const IdentityContext = createContext<Identity | undefined>(undefined);

/** Returns the API for the selected app. */
export const useApi = (): Api => useContext(ApiContext)!;

/** Returns the operator who is signed in. */
export const useIdentity = (): Identity => useContext(IdentityContext)!;
