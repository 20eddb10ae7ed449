import type { Person } from "@quorate/client";
import { useEffect, useSyncExternalStore } from "react";
import { useSession } from "./provider.js";

/** Follows a user's profile and presence. */
export function usePerson(user = ""): Person | undefined {
  const { people } = useSession();
  useEffect(() => (user ? people.retain(user) : undefined), [people, user]);
  return useSyncExternalStore(people.view.subscribe, () =>
    people.view.get(user),
  );
}

/** Returns the name in a user's profile, or else their id. */
export function useName(user = ""): string {
  return usePerson(user)?.profile?.name || user;
}
