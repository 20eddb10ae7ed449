import { useEffect, useRef, useState, type ReactNode } from "react";
import { useStrings } from "./config.js";
import { duration } from "./formats.js";
import { maxVoiceSeconds } from "./headless/composer.js";
import { useAttachments, type Attachments } from "./hooks/media/attachments.js";
import { useSession } from "./hooks/provider.js";
import { useStable } from "./hooks/resource.js";
import { IconButton } from "./icon.js";
import { onEscape } from "./keyboard.js";
import { pauseOthers } from "./media/playback.js";
import type { VoiceRecorderProps } from "./media/props.js";

/** A reload loses at most this much of a recording. */
const sliceMillis = 500;
/** AAC comes first because every phone plays it. */
const types = [
  "audio/mp4;codecs=mp4a.40.2",
  "audio/webm;codecs=opus",
  "audio/mp4",
];

const release = (stream: MediaStream) =>
  stream.getTracks().forEach((track) => track.stop());

/** Records into a draft, until `stop` is called, the time is up or the microphone is gone. */
function start(
  stream: MediaStream,
  attach: Attachments["record"],
  onTick: (seconds: number) => void,
  onEnd: () => void,
): { id: string; stop: () => void } {
  const mimeType = types.find((type) => MediaRecorder.isTypeSupported(type));
  const recorder = new MediaRecorder(stream, { mimeType });
  recorder.start(sliceMillis);
  const type = (mimeType ?? recorder.mimeType).split(";")[0]!;
  const name = `voice.${type === "audio/mp4" ? "m4a" : type.split("/")[1]}`;
  let content = new File([], name, { type });
  const recording = attach(content);
  const began = performance.now();
  const elapsed = () => Math.round((performance.now() - began) / 100) / 10;
  const timer = setInterval(
    () => (elapsed() < maxVoiceSeconds ? onTick(elapsed()) : recorder.stop()),
    250,
  );
  recorder.ondataavailable = ({ data }) => {
    if (data.size === 0) return;
    content = new File([content, data], name, { type });
    recording.update(content, elapsed());
  };
  recorder.onstop = () => {
    clearInterval(timer);
    release(stream);
    recording.finish();
    onEnd();
  };
  return { id: recording.id, stop: () => recorder.stop() };
}

/** Records while it is mounted. The recording stays in the draft unless the user sends or discards it. */
export function VoiceRecorder({
  conversation,
  thread,
  onSend,
  onClose,
}: VoiceRecorderProps): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const { record, remove } = useAttachments(conversation, thread);
  const [seconds, setSeconds] = useState(0);
  const running = useRef<ReturnType<typeof start>>(undefined);
  const close = useStable(onClose);
  const fail = useStable((cause: unknown) => {
    report(new Error(strings.noMicrophone, { cause }));
    onClose();
  });
  useEffect(() => {
    let mounted = true;
    let stream: MediaStream | undefined;
    pauseOthers();
    navigator.mediaDevices
      .getUserMedia({ audio: true })
      .then((granted) => {
        stream = granted;
        if (!mounted) return release(stream);
        const onEnd = () => mounted && close();
        running.current = start(stream, record, setSeconds, onEnd);
      })
      .catch((error) => mounted && fail(error));
    return () => {
      mounted = false;
      running.current?.stop();
      if (stream) release(stream);
    };
  }, [record, close, fail]);
  return (
    <div className="qr-composer-bar" onKeyDown={onEscape(onClose)}>
      <IconButton
        icon="trash"
        label={strings.discard}
        onClick={() => {
          if (running.current) remove(running.current.id);
          onClose();
        }}
      />
      <span className="qr-recording" role="timer">
        {`${strings.recording} ${duration(seconds)}`}
      </span>
      <IconButton
        icon="stopRecording"
        label={strings.stopRecording}
        onClick={onClose}
        autoFocus
      />
      <IconButton
        icon="send"
        className="qr-primary"
        label={strings.send}
        disabled={seconds < 0.5}
        onClick={() => {
          onSend();
          onClose();
        }}
      />
    </div>
  );
}
