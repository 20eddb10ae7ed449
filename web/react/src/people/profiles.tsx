import { useMemo, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { Guard } from "../guard.js";
import { NavigationContext, useNavigation } from "../navigation.js";

/** Provides `openProfile`. The profile can open what the parts around this one can. */
export function Profiles({ children }: { children: ReactNode }): ReactNode {
  const { ProfileDialog } = useConfig();
  const [user, openProfile] = useState("");
  const outer = useNavigation();
  const navigation = useMemo(() => ({ ...outer, openProfile }), [outer]);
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
