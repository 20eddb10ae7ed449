import {
  duration,
  maxVoiceSeconds,
  useAttachments,
  useSession,
  useStable,
} from "@quorate/react/internal";
import { useContext, useEffect, useRef, useState, type ReactNode } from "react";
import { StyleSheet } from "react-native";
import { useConfig } from "../config.js";
import { PlaybackContext } from "../message/playback.js";
import { IconButton } from "../ui/buttons.js";
import { layout } from "../ui/layout.js";
import { useIsVisible } from "../ui/screen.js";
import { Text } from "../ui/text.js";
import type { Place } from "./composer.js";

const minSeconds = 0.5;

/** Records while it is mounted and visible. The recording stays in the draft unless the user sends or discards it. */
export function VoiceRecorder({
  conversation,
  thread,
  onSend,
  onClose,
}: Place & { onSend: () => void; onClose: () => void }): ReactNode {
  const { strings, adapters } = useConfig();
  const { report } = useSession();
  const { record } = useAttachments(conversation, thread);
  const playback = useContext(PlaybackContext);
  const [seconds, setSeconds] = useState<number>();
  const outcome = useRef<"keep" | "send" | "discard">("keep");
  const close = useStable(onClose);
  const send = useStable(onSend);
  // Android leaves the foreground for its request for permission, before the recording starts.
  const away = !useIsVisible() && seconds !== undefined;
  const over = away || (seconds ?? 0) >= maxVoiceSeconds;
  useEffect(() => void (over && close()), [over, close]);
  useEffect(() => {
    let mounted = true;
    let finish: (() => Promise<void>) | undefined;
    playback?.stop();
    adapters
      .audio!.record()
      .then(async (recorder) => {
        if (!mounted) return void (await recorder.stop());
        const began = performance.now();
        const elapsed = () =>
          Math.round((performance.now() - began) / 100) / 10;
        const timer = setInterval(() => setSeconds(elapsed()), 250);
        finish = async () => {
          clearInterval(timer);
          const length = elapsed();
          const file = await recorder.stop();
          if (outcome.current === "discard" || length < minSeconds) return;
          const recording = record(file);
          recording.update(file, length);
          recording.finish();
          if (outcome.current === "send") send();
        };
      })
      .catch((error) => {
        if (!mounted) return;
        report(error);
        close();
      });
    return () => {
      mounted = false;
      finish?.().catch(report);
    };
  }, [adapters.audio, playback, record, report, send, close]);
  const end = (how: typeof outcome.current) => () => {
    outcome.current = how;
    onClose();
  };
  return (
    <>
      <IconButton
        icon="trash"
        label={strings.discard}
        onPress={end("discard")}
      />
      <Text role="timer" tone="danger" style={styles.timer}>
        {`● ${strings.recording} ${duration(seconds ?? 0)}`}
      </Text>
      <IconButton
        icon="stopRecording"
        label={strings.stopRecording}
        onPress={end("keep")}
      />
      <IconButton
        primary
        icon="send"
        label={strings.send}
        disabled={(seconds ?? 0) < minSeconds}
        onPress={end("send")}
      />
    </>
  );
}

const styles = StyleSheet.create({
  timer: { ...layout.fill, alignSelf: "center" },
});
