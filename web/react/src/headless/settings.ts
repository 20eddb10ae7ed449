import {
  createContext,
  createElement,
  useContext,
  useMemo,
  type ReactNode,
} from "react";
import { Formats, usableLocale } from "../formats.js";
import { FeatureContext, type FeatureChoice } from "../hooks/features.js";
import { LocaleContext } from "../hooks/provider.js";
import { TypesContext } from "../hooks/typed.js";
import { type AllStrings, type Strings } from "../locales/en.js";
import { textsOf } from "../locales/texts.js";
import type { AppActions } from "./app-actions.js";
import { checkMessageTypes, type MessageType } from "./message-types.js";
import { useToday } from "./today.js";

/** How an app adapts the kit, on any platform. Define objects and functions outside of render: a new one renders all rows again. */
export interface KitOptions {
  /** Replaces some or all texts. */
  strings?: Partial<Strings>;
  /** The app's own kinds of message, from `defineMessageType`. */
  messageTypes?: readonly MessageType[];
  /** Turns features off or on. By default all are on that suit the conversation. */
  features?: FeatureChoice;
  /** Adds the app's own entries to menus. */
  actions?: AppActions;
  /** The emoji in the reaction picker. */
  reactions?: readonly string[];
}

/** The options of a `KitProvider` or a `ChatRoot`, with their defaults. */
export interface Kit {
  /** A valid language tag. */
  locale: string;
  /** The language of `strings`: the locale, or "en" if there are no texts for that. */
  language: string;
  strings: AllStrings;
  formats: Formats;
  messageTypes: readonly MessageType[];
  actions?: AppActions;
  reactions: readonly string[];
}

const KitContext = createContext<Kit | undefined>(undefined);
const defaultReactions = ["👍", "❤️", "😂", "🎉", "😮", "🙏"];
const noTypes: readonly MessageType[] = [];

/** Gives texts, message types and features to an interface that has no `ChatRoot`, as in React Native. */
export function KitProvider({
  strings,
  messageTypes = noTypes,
  features,
  actions,
  reactions = defaultReactions,
  deviceLocale,
  onWake,
  children,
}: KitOptions & {
  /** Applies if `QuorateProvider` has no valid `locale`. Default: that of `Intl`. */
  deviceLocale?: string;
  /** Subscribes to the app's return to the foreground, when the day may have changed. */
  onWake?: (listener: () => void) => () => void;
  children?: ReactNode;
}): ReactNode {
  const wanted = useContext(LocaleContext);
  const locale = useMemo(
    () => usableLocale(wanted, deviceLocale),
    [wanted, deviceLocale],
  );
  const today = useToday(onWake);
  const formats = useMemo(() => new Formats(locale, today), [locale, today]);
  const kit = useMemo<Kit>(() => {
    checkMessageTypes(messageTypes);
    return {
      locale,
      ...textsOf(locale, strings),
      formats,
      messageTypes,
      actions,
      reactions,
    };
  }, [locale, strings, formats, messageTypes, actions, reactions]);
  return createElement(
    KitContext.Provider,
    { value: kit },
    createElement(
      FeatureContext.Provider,
      { value: features },
      createElement(TypesContext.Provider, { value: messageTypes }, children),
    ),
  );
}

/** Returns the settings of the nearest `KitProvider` or `ChatRoot`. */
export function useKit(): Kit {
  const kit = useContext(KitContext);
  if (!kit)
    throw new Error(
      "Quorate's components must be inside a <ChatRoot>, a <Chat> or a <KitProvider>",
    );
  return kit;
}

/** Returns the kit's texts in the current language. */
export function useStrings(): AllStrings {
  return useKit().strings;
}
