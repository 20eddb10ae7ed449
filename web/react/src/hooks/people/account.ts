import type { Device, Params, Person } from "@quorate/client";
import { useCallback } from "react";
import { usePages, type Pages } from "../pages.js";
import { usePerson } from "../people.js";
import { useClient, useUser } from "../provider.js";
import { useReloadOn } from "./requests.js";

/** Changes to the user's own profile. Absent fields stay as they are. The status lasts until the user is offline everywhere. */
export type ProfileChanges = Pick<
  Params<"setProfile">,
  "name" | "avatar" | "befriend" | "presence"
> & { status?: string };

/** Follows the user's own profile, and saves changes to it. */
export function useOwnProfile(): {
  person?: Person;
  save: (changes: ProfileChanges) => Promise<void>;
} {
  const client = useClient();
  return {
    person: usePerson(useUser()),
    async save({ status, ...profile }) {
      if (Object.keys(profile).length > 0)
        await client.call("setProfile", profile);
      if (status !== undefined) await client.call("setStatus", { status });
    },
  };
}

/** The devices on which the user is signed in, newest login first. Only clients that name a device are listed. */
export interface Devices extends Pages<Device> {
  /** Signs out one device, or all but this one. */
  signOut: (which: { device: string } | { others: true }) => Promise<void>;
}

/** Reads the user's devices, and again after a sign-out. The cluster does not announce a sign-in. */
export function useDevices(): Devices {
  const client = useClient();
  const pages = usePages(
    useCallback(
      async (_: string, signal: AbortSignal) => ({
        items: await client.devices({ signal }),
        next: "",
      }),
      [client],
    ),
  );
  return {
    ...useReloadOn(pages, "kicked", "tagTaken"),
    signOut: (which) => client.signOut(which).then(pages.reload),
  };
}
