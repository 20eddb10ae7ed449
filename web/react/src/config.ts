import { createContext, useContext } from "react";
import type { ActionsComponents } from "./actions/props.js";
import type { CallSettings, CallsComponents } from "./calls/props.js";
import type { ComposeComponents } from "./compose/props.js";
import type { DiscoverComponents } from "./discover/props.js";
import type { FindComponents } from "./find/props.js";
import type { MediaComponents } from "./media/props.js";
import type { PeopleComponents } from "./people/props.js";
import type { Kit } from "./headless/settings.js";
import type { LoadLinkPreview } from "./hooks/compose/link-preview.js";
import type { CoreComponents } from "./props.js";

/** The components that an app can replace. Each default is exported under the same name. */
export interface Components
  extends
    CoreComponents,
    Partial<ActionsComponents>,
    Partial<CallsComponents>,
    Partial<ComposeComponents>,
    Partial<DiscoverComponents>,
    Partial<FindComponents>,
    Partial<MediaComponents>,
    Partial<PeopleComponents> {}

/** What a `ChatRoot` gives to the components inside it. */
export interface Config extends Required<Components>, CallSettings, Kit {
  backButton: boolean;
  alerts?: boolean;
  linkPreview?: LoadLinkPreview;
  inviteUrl?: (code: string) => string;
  mediaUrl?: (url: string) => string | undefined;
  uploadAvatar?: (photo: Blob) => Promise<string>;
}

export const ConfigContext = createContext<Config | undefined>(undefined);

/** Returns the configuration of the nearest `ChatRoot`. */
export function useConfig(): Config {
  const config = useContext(ConfigContext);
  if (!config)
    throw new Error(
      "Quorate's components must be inside a <ChatRoot> or a <Chat>",
    );
  return config;
}

export { useStrings } from "./headless/settings.js";
