// Without it, the ids of new conversations could be guessed.
import "react-native-get-random-values";
import type { Options } from "@quorate/client";
import { KeyValueStore } from "@quorate/client/key-value";
import {
  KitProvider,
  QuorateProvider,
  themeOf,
  useKit,
  useRequest,
  type Brand,
  type KitOptions,
  type Strings,
} from "@quorate/react/internal";
import { useCallback, useMemo, type ReactNode } from "react";
import { I18nManager, Platform, useColorScheme } from "react-native";
import { GestureHandlerRootView } from "react-native-gesture-handler";
import { KeyboardProvider } from "react-native-keyboard-controller";
import { SafeAreaProvider } from "react-native-safe-area-context";
import type { Adapters } from "./adapters.js";
import { ConfigContext, PushDeniedContext, type Config } from "./config.js";
import { deviceId } from "./device/device-id.js";
import {
  isForeground,
  onAppState,
  useReportForeground,
} from "./device/foreground.js";
import { useReconnect } from "./device/network.js";
import { useBadge, usePushToken } from "./device/push.js";
import { useForgetOnSignOut } from "./device/sign-out.js";
import { phoneEn, phoneZh, type PhoneStrings } from "./strings.js";
import { Direction } from "./ui/direction.js";
import { layout } from "./ui/layout.js";

/** The props of `ChatProvider`. Except for `options`, define objects and functions outside of render: a new one renders all rows again. */
export interface ChatProviderProps extends KitOptions {
  /** The signed-in user. */
  user: string;
  /** The client's options. `platform` and `background` are filled in, and the device unless the token names it. */
  options: Options;
  adapters?: Adapters;
  /** The language of texts and dates, such as "en" or "zh-CN". Default: the phone's. */
  locale?: string;
  strings?: Partial<Strings & PhoneStrings>;
  /** Default: the phone's. */
  theme?: "light" | "dark";
  brand?: Brand & {
    /** Of messages, before the phone's font scale. Default: 16. */
    fontSize?: number;
  };
  /** The direction of the layout. Default: the app's. */
  dir?: "ltr" | "rtl";
  /** Returns where to load an avatar or attachment whose URL a user has chosen. By default none is loaded, because its host would learn who reads it. */
  mediaUrl?: (url: string) => string | undefined;
  /** Pass false if the app has its own `KeyboardProvider`. */
  keyboardProvider?: boolean;
  /** Called when an action or background work fails. The screens also show the error. */
  onError?: (error: Error) => void;
  children?: ReactNode;
}

const none: Adapters = {};
const noChoices = {};

/**
 * Connects the screens and hooks below it as one user, and follows the phone: foreground and background, the network,
 * the push token and the badge. If the storage cannot be read, it throws to the nearest error boundary.
 */
export function ChatProvider(props: ChatProviderProps): ReactNode {
  const { user, options, locale, onError, adapters = none } = props;
  const { strings, messageTypes, features, actions, reactions } = props;
  const { storage } = adapters;
  const name = `${options.app} ${user}`;
  const store = useMemo(
    () => storage && new KeyValueStore(storage, name),
    [storage, name],
  );
  const stored = useRequest(
    useCallback(() => storage && deviceId(storage), [storage]),
  );
  if (stored.error) throw stored.error;
  if (storage && !stored.value) return null;
  return (
    <QuorateProvider
      {...{ user, store, locale, onError }}
      options={{
        platform: Platform.OS,
        defaultDevice: stored.value,
        ...options,
        background: !isForeground(),
      }}
    >
      <KitProvider
        {...{ strings, messageTypes, features, actions, reactions }}
        onWake={onAppState}
      >
        <Root {...props} adapters={adapters} />
      </KitProvider>
    </QuorateProvider>
  );
}

function Root({
  adapters,
  theme,
  brand = noChoices,
  dir = I18nManager.isRTL ? "rtl" : "ltr",
  mediaUrl,
  keyboardProvider = true,
  onError,
  children,
}: ChatProviderProps & { adapters: Adapters }): ReactNode {
  const kit = useKit();
  const system = useColorScheme();
  const dark = (theme ?? system) === "dark";
  const { color, font, radius, solid, fontSize = 16 } = brand;
  const config = useMemo<Config>(() => {
    const scheme = dark ? "dark" : "light";
    const colors = themeOf(scheme, { color, font, radius, solid });
    const own = /^zh\b/i.test(kit.locale) ? phoneZh : phoneEn;
    return {
      ...kit,
      strings: { ...own, ...kit.strings },
      theme: { colors, dark, font, fontSize, radius: colors.radius },
      rtl: dir === "rtl",
      adapters,
      mediaUrl,
    };
  }, [
    kit,
    dark,
    color,
    font,
    radius,
    solid,
    fontSize,
    dir,
    adapters,
    mediaUrl,
  ]);
  useReportForeground();
  useReconnect(adapters.network);
  useBadge(adapters.push);
  useForgetOnSignOut(adapters, onError);
  const pushDenied = usePushToken(adapters);
  const content = (
    <Direction dir={dir} style={layout.fill}>
      {children}
    </Direction>
  );
  return (
    <ConfigContext value={config}>
      <PushDeniedContext value={pushDenied}>
        <GestureHandlerRootView style={layout.fill}>
          <SafeAreaProvider>
            {keyboardProvider ? (
              <KeyboardProvider>{content}</KeyboardProvider>
            ) : (
              content
            )}
          </SafeAreaProvider>
        </GestureHandlerRootView>
      </PushDeniedContext>
    </ConfigContext>
  );
}
