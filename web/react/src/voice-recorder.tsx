import { useEffect, useRef, useState, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { duration } from "./formats.js";
import { useSession } from "./hooks/provider.js";
import { useStable } from "./hooks/resource.js";
import { IconButton } from "./icon.js";
import { onEscape } from "./keyboard.js";

/** The recording stops after this time, and can still be sent. */
const maxSeconds = 600;
/** AAC comes first because every phone plays it. */
const types = [
  "audio/mp4;codecs=mp4a.40.2",
  "audio/webm;codecs=opus",
  "audio/mp4",
];

/** Reports whether the page can record: browsers allow it only over HTTPS and on localhost. */
export function canRecord(): boolean {
  return typeof MediaRecorder !== "undefined" && !!navigator.mediaDevices;
}

const release = (stream: MediaStream) =>
  stream.getTracks().forEach((track) => track.stop());

/** Starts recording. The returned function stops, releases the microphone, and can be called again. */
function record(
  stream: MediaStream,
  onTick: (seconds: number) => void,
): () => Promise<[File, number]> {
  const recorder = new MediaRecorder(stream, {
    mimeType: types.find((type) => MediaRecorder.isTypeSupported(type)),
  });
  recorder.start();
  const began = performance.now();
  const elapsed = () => Math.round((performance.now() - began) / 100) / 10;
  const timer = setInterval(
    () => (elapsed() < maxSeconds ? onTick(elapsed()) : recorder.stop()),
    250,
  );
  const result = new Promise<[File, number]>((resolve) => {
    recorder.ondataavailable = ({ data }) => {
      clearInterval(timer);
      release(stream);
      const type = data.type.split(";")[0]!;
      resolve([
        new File(
          [data],
          `voice.${type === "audio/mp4" ? "m4a" : type.split("/")[1]}`,
          { type },
        ),
        elapsed(),
      ]);
    };
  });
  return () => {
    recorder.stop();
    return result;
  };
}

/** Records while it is mounted. */
export function VoiceRecorder({
  onRecorded,
  onClose,
}: {
  onRecorded: (file: File, seconds: number) => void;
  onClose: () => void;
}): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const [seconds, setSeconds] = useState(0);
  const stop = useRef<ReturnType<typeof record>>(null);
  const fail = useStable((cause: unknown) => {
    report(new Error(strings.noMicrophone, { cause }));
    onClose();
  });
  useEffect(() => {
    let mounted = true;
    let stream: MediaStream | undefined;
    navigator.mediaDevices
      .getUserMedia({ audio: true })
      .then((granted) => {
        stream = granted;
        if (mounted) stop.current = record(stream, setSeconds);
        else release(stream);
      })
      .catch((error) => mounted && fail(error));
    return () => {
      mounted = false;
      void stop.current?.();
      if (stream) release(stream);
    };
  }, [fail]);
  const send = () => {
    void stop.current?.().then((result) => onRecorded(...result));
    onClose();
  };
  return (
    <div className="qr-composer-bar" onKeyDown={onEscape(onClose)}>
      <IconButton
        icon="trash"
        label={strings.discard}
        onClick={onClose}
        autoFocus
      />
      <span className="qr-recording" role="timer">
        {strings.recording} {duration(seconds)}
      </span>
      <IconButton
        icon="send"
        className="qr-primary"
        label={strings.send}
        disabled={seconds < 0.5}
        onClick={send}
      />
    </div>
  );
}
