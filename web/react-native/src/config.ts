import type { AllStrings, Kit, Theme } from "@quorate/react/internal";
import { createContext, useContext } from "react";
import type { Adapters } from "./adapters.js";
import type { PhoneStrings } from "./strings.js";

/** What a `ChatProvider` gives to the screens inside it. */
export interface Config extends Kit {
  strings: AllStrings & PhoneStrings;
  theme: Pick<Theme, "font" | "fontSize" | "radius"> & {
    colors: Theme;
    dark: boolean;
  };
  rtl: boolean;
  adapters: Adapters;
  mediaUrl?: (url: string) => string | undefined;
}

export const ConfigContext = createContext<Config | undefined>(undefined);

/** Whether the user has denied notifications. */
export const PushDeniedContext = createContext(false);

export function useConfig(): Config {
  const config = useContext(ConfigContext);
  if (!config)
    throw new Error("Quorate's screens must be inside a <ChatProvider>");
  return config;
}

/** Returns the theme's colours. Inside the user's own message, `text`, `muted` and `accentText` suit its background. */
export const useColors = (): Theme => useConfig().theme.colors;
export const useStrings = () => useConfig().strings;
export const useAdapters = () => useConfig().adapters;
