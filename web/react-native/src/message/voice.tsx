import { duration } from "@quorate/react/internal";
import { useSyncExternalStore, type ReactNode } from "react";
import { StyleSheet, View } from "react-native";
import { useStrings } from "../config.js";
import { IconButton } from "../ui/buttons.js";
import { layout } from "../ui/layout.js";
import { Progress } from "../ui/progress.js";
import { Text } from "../ui/text.js";
import type { Playback, Sound } from "./playback.js";

/** The player of a voice message. It loads nothing until it is tapped. */
export function Voice({
  playback,
  id,
  seconds = 0,
  load,
}: {
  playback: Playback;
  id: string;
  seconds?: number;
  load: () => Promise<Sound>;
}): ReactNode {
  const strings = useStrings();
  const now = useSyncExternalStore(playback.subscribe, () =>
    playback.get()?.id === id ? playback.get() : undefined,
  );
  const action = now && !now.paused ? "pause" : "play";
  return (
    <View style={styles.voice}>
      <IconButton
        primary
        icon={action}
        label={`${strings[action]}: ${strings.audio}`}
        onPress={() => playback.toggle(id, load)}
      />
      <View style={layout.fill}>
        <Progress value={(now?.seconds ?? 0) / seconds} />
      </View>
      <Text size="small" tone="muted">
        {duration(now?.seconds ?? seconds)}
      </Text>
    </View>
  );
}

const styles = StyleSheet.create({
  voice: { ...layout.line, gap: 10, width: 220, maxWidth: "100%" },
});
