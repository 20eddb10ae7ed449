import { isSignedOut, useConnection, useStable } from "@quorate/react/internal";
import {
  Fragment,
  createContext,
  useContext,
  useMemo,
  useState,
  type ReactNode,
} from "react";
import { Keyboard, StyleSheet, View } from "react-native";
import { KeyboardAvoidingView } from "react-native-keyboard-controller";
import { useSafeAreaInsets } from "react-native-safe-area-context";
import { useColors, useStrings } from "../config.js";
import { useIsActive, useIsForeground } from "../device/foreground.js";
import type { Navigate, ScreenProps } from "../route.js";
import { useBackButton } from "./back-button.js";
import { ConnectionBanner, ErrorBanner } from "./banners.js";
import { IconButton } from "./buttons.js";
import { layout } from "./layout.js";
import { OverlayContext, type Overlay } from "./sheet.js";
import { Text } from "./text.js";

const NavigateContext = createContext<Navigate | undefined>(undefined);
const VisibleContext = createContext(true);
const CoveredContext = createContext(false);

/** Returns the surrounding screen's `navigate`, with a stable identity. */
export const useNavigate = () => useContext(NavigateContext);

/** Follows whether the user can see the surrounding screen. */
export const useIsVisible = () => useContext(VisibleContext);

/** Follows whether the user can read the surrounding screen: it is visible, and no sheet, photo or part of the system lies over it. */
export function useIsReadable(): boolean {
  const visible = useIsVisible();
  const covered = useContext(CoveredContext);
  return useIsActive() && visible && !covered;
}

interface FrameProps extends ScreenProps {
  title: ReactNode;
  /** Buttons at the end of the header. */
  actions?: ReactNode;
  /** The app's own buttons. They stay when the session has ended, since one may lead to the sign-in. */
  appActions?: ReactNode;
  children: ReactNode;
}

/** What all screens have: safe areas, room for the keyboard, a header, banners and an overlay. */
export function Screen({
  navigate,
  onBack,
  focused = true,
  header = true,
  title,
  actions,
  appActions,
  children,
}: FrameProps): ReactNode {
  const strings = useStrings();
  const { surface, border } = useColors();
  const insets = useSafeAreaInsets();
  const hidden = isSignedOut(useConnection().error);
  const visible = useIsForeground() && focused;
  const [shown, setShown] = useState<{ key: number; content: ReactNode }>();
  const overlay = useMemo<Overlay>(() => {
    let key = 0;
    return {
      show(content) {
        Keyboard.dismiss();
        setShown({ key: ++key, content });
      },
      close: () => setShown(undefined),
    };
  }, []);
  const go = useStable<Parameters<Navigate>, void>((...args) => {
    Keyboard.dismiss();
    overlay.close();
    navigate?.(...args);
  });
  const covered = !!shown && !hidden;
  useBackButton(covered && focused ? overlay.close : undefined);
  const safe = {
    paddingTop: header ? insets.top : 0,
    paddingBottom: insets.bottom,
    paddingLeft: insets.left,
    paddingRight: insets.right,
  };
  return (
    <NavigateContext value={navigate && go}>
      <OverlayContext value={overlay}>
        <VisibleContext value={visible}>
          <KeyboardAvoidingView
            behavior="padding"
            automaticOffset
            // The keyboard covers the safe area's margin.
            keyboardVerticalOffset={-insets.bottom}
            style={[layout.fill, { backgroundColor: surface }]}
          >
            <View style={layout.fill}>
              <View aria-hidden={covered} style={[layout.fill, safe]}>
                {header && (
                  <View style={[styles.header, { borderColor: border }]}>
                    {onBack && (
                      <IconButton
                        icon="back"
                        label={strings.goBack}
                        onPress={onBack}
                      />
                    )}
                    <View style={[layout.fill, !onBack && styles.indented]}>
                      {!hidden && <Title>{title}</Title>}
                    </View>
                    {appActions}
                    {!hidden && actions}
                  </View>
                )}
                {focused && <ConnectionBanner />}
                {focused && <ErrorBanner />}
                <CoveredContext value={covered}>
                  {!hidden && children}
                </CoveredContext>
              </View>
              {covered && (
                <View
                  role="dialog"
                  aria-modal
                  onAccessibilityEscape={overlay.close}
                  style={StyleSheet.absoluteFill}
                >
                  <Fragment key={shown.key}>{shown.content}</Fragment>
                </View>
              )}
            </View>
          </KeyboardAvoidingView>
        </VisibleContext>
      </OverlayContext>
    </NavigateContext>
  );
}

function Title({ children }: { children: ReactNode }): ReactNode {
  return typeof children === "string" ? (
    <Text role="heading" size="title" bold numberOfLines={1}>
      {children}
    </Text>
  ) : (
    children
  );
}

const styles = StyleSheet.create({
  header: {
    ...layout.line,
    gap: 2,
    minHeight: 56,
    padding: 4,
    borderBottomWidth: StyleSheet.hairlineWidth,
  },
  indented: { paddingStart: 12 },
});
