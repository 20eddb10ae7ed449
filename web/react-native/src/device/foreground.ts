import { useSession } from "@quorate/react/internal";
import { useEffect, useSyncExternalStore } from "react";
import { AppState } from "react-native";

/** An iPhone is "inactive" under a permission dialog or the control centre, which is not worth a notification. */
export const isForeground = () => AppState.currentState !== "background";

/** Calls back when the app moves between foreground and background. */
export function onAppState(listener: () => void): () => void {
  const subscription = AppState.addEventListener("change", listener);
  return () => subscription.remove();
}

/** Follows whether the app is in the foreground. */
export function useIsForeground(): boolean {
  return useSyncExternalStore(onAppState, isForeground);
}

const isActive = () => isForeground() && AppState.currentState !== "inactive";

/** Follows whether the app is in the foreground, and not under a part of the system such as the notification centre. */
export function useIsActive(): boolean {
  return useSyncExternalStore(onAppState, isActive);
}

/** Tells the cluster when the app is in the background, where it gets push notifications. */
export function useReportForeground(): void {
  const { client, report } = useSession();
  useEffect(() => {
    let told: boolean | undefined;
    // Not through a render, which the system may suspend.
    const update = () => {
      if (told === isForeground()) return;
      told = isForeground();
      client.setForeground(told).catch(report);
    };
    update();
    return onAppState(update);
  }, [client, report]);
}
