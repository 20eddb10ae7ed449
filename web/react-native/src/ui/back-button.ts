import { useStable } from "@quorate/react/internal";
import { useEffect } from "react";
import { BackHandler, Platform } from "react-native";

/** Takes Android's back button while there is an `onBack`. What was opened last gets it first. */
export function useBackButton(onBack: (() => void) | undefined): void {
  const enabled = Platform.OS === "android" && !!onBack;
  const back = useStable(() => {
    onBack?.();
    return true;
  });
  useEffect(() => {
    if (!enabled) return;
    const listener = BackHandler.addEventListener("hardwareBackPress", back);
    return () => listener.remove();
  }, [enabled, back]);
}
