import {
  errorText,
  useConnection,
  useLatestError,
  useOverdue,
} from "@quorate/react/internal";
import { useEffect, type ReactNode } from "react";
import { AccessibilityInfo, Linking, StyleSheet, View } from "react-native";
import { PermissionError } from "../adapters.js";
import { useColors, useConfig } from "../config.js";
import { Chip, IconButton } from "./buttons.js";
import { layout } from "./layout.js";
import { Text } from "./text.js";

/** A line below the header. */
export function Banner({
  text,
  settings,
  onClose,
}: {
  text: string;
  /** Offers the app's page in the system's settings. */
  settings?: boolean;
  onClose?: () => void;
}): ReactNode {
  const { strings } = useConfig();
  const { tint } = useColors();
  useEffect(() => AccessibilityInfo.announceForAccessibility(text), [text]);
  return (
    <View style={[styles.banner, { backgroundColor: tint }]}>
      <View style={styles.body}>
        <Text role="alert" size="secondary">
          {text}
        </Text>
        {settings && (
          <Chip
            label={strings.openSettings}
            onPress={() => void Linking.openSettings()}
          />
        )}
      </View>
      {onClose && (
        <IconButton icon="close" label={strings.close} onPress={onClose} />
      )}
    </View>
  );
}

/** Says that there is no connection, or that the session has ended. */
export function ConnectionBanner(): ReactNode {
  const { strings, formats } = useConfig();
  const { status, error } = useConnection();
  const overdue = useOverdue(status === "connecting");
  if (status === "ended")
    return (
      <Banner text={strings.signedOut(errorText(error, strings, formats))} />
    );
  return overdue && error && <Banner text={strings.reconnecting} />;
}

/** Shows the latest failure of an action. */
export function ErrorBanner(): ReactNode {
  const { strings } = useConfig();
  const { error, dismiss } = useLatestError();
  if (!error) return null;
  return error instanceof PermissionError ? (
    <Banner
      text={strings.permissionDenied[error.permission]}
      settings
      onClose={dismiss}
    />
  ) : (
    <Banner text={errorText(error, strings)} onClose={dismiss} />
  );
}

const styles = StyleSheet.create({
  banner: { ...layout.line, paddingStart: 16, paddingEnd: 4 },
  body: { flex: 1, alignItems: "flex-start", gap: 6, paddingVertical: 8 },
});
