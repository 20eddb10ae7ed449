import { useMemo, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Guard } from "../guard.js";
import { useFeatures } from "../hooks/features.js";
import { NavigationContext, useNavigation } from "../navigation.js";

/** Provides `openProfile`. The profile can open what the parts around this one can. */
export function Profiles({ children }: { children: ReactNode }): ReactNode {
  const { ProfileDialog } = useConfig();
  const [user, openProfile] = useState("");
  const outer = useNavigation();
  const { profiles } = useFeatures();
  const navigation = useMemo(
    () => (profiles ? { ...outer, openProfile } : outer),
    [outer, profiles],
  );
  return (
    <NavigationContext.Provider value={navigation}>
      {children}
      {user && (
        <Guard key={user}>
          <ProfileDialog user={user} onClose={() => openProfile("")} />
        </Guard>
      )}
    </NavigationContext.Provider>
  );
}
