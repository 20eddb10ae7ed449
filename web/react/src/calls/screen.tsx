import { useEffect, useReducer, useRef, useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { duration } from "../formats.js";
import { titleOf } from "../headless/chats.js";
import { useCloseOnBack } from "../history.js";
import type { CurrentCall } from "../hooks/calls/active-call.js";
import { useCalls } from "../hooks/calls/calls.js";
import { useChatFields } from "../hooks/chats.js";
import { Icon, IconButton } from "../icon.js";
import { onEscape } from "../keyboard.js";
import { focusedElement } from "../layout.js";
import type { AllStrings } from "../locales/en.js";
import { screen } from "../on-demand.js";
import type { CallScreenProps } from "./props.js";

// The controls are in the first load, so that a failed download cannot keep a microphone on.
const Tiles = /* @__PURE__ */ screen("Tiles");

const fields = ["conversation", "title", "peerErased"] as const;

const endTexts = {
  hungUp: "callEnded",
  failed: "callEnded",
  ended: "callEnded",
  declined: "declined",
  busy: "callBusy",
  noAnswer: "missed",
  tooLate: "callTooLate",
  lost: "callLost",
  removed: "callRemoved",
  replaced: "callReplaced",
} as const;

function statusOf(
  { phase, end, since, media }: CurrentCall,
  strings: AllStrings,
): string {
  if (end) return strings[endTexts[end]];
  if (phase === "ringing") return strings.callRinging;
  if (phase === "active" && !media.room?.reconnecting)
    return strings.callActive;
  return since ? strings.callReconnecting : strings.connecting;
}

/** The user's call. It covers the messenger, or is a bar above it when it is minimised or has ended. */
export function CallScreen({ call }: CallScreenProps): ReactNode {
  const { strings } = useConfig();
  const { hangUp } = useCalls();
  const chat = useChatFields(call.conversation, fields);
  /** The id of the call that the user has minimised. The next one opens in full. */
  const [minimised, setMinimised] = useState<string>();
  const full = !call.end && minimised !== call.id;
  const ref = useRef<HTMLElement>(null);
  useEffect(() => {
    if (!full) return;
    const section = ref.current!;
    const opener = focusedElement();
    section.focus();
    return () => {
      const focused = focusedElement();
      if (focused === document.body || focused === section)
        opener?.focus({ preventScroll: true });
    };
  }, [full]);
  const minimise = () => setMinimised(call.id);
  useCloseOnBack(full ? minimise : undefined);
  return (
    <section
      ref={ref}
      className={full ? "qr-call" : "qr-call-bar"}
      aria-label={strings.call}
      data-phase={call.phase}
      tabIndex={-1}
      onKeyDown={onEscape(full ? minimise : undefined)}
    >
      <div className="qr-call-header">
        {call.end ? (
          <Icon name="hangUp" />
        ) : (
          <IconButton
            icon={full ? "down" : "callExpand"}
            label={full ? strings.callMinimise : strings.callExpand}
            onClick={full ? minimise : () => setMinimised(undefined)}
          />
        )}
        <div className="qr-row-body">
          <b dir="auto">{chat ? titleOf(chat, strings) : strings.call}</b>
          <small>
            <span role="status">{statusOf(call, strings)}</span>
            {call.since && !call.end && <Elapsed since={call.since} />}
          </small>
        </div>
      </div>
      {full && <Tiles call={call} />}
      {!call.end && <Notes call={call} full={full} />}
      <div className="qr-call-controls">
        {!call.end && call.media.status !== "none" && <Devices call={call} />}
        <IconButton
          icon={call.end ? "close" : "hangUp"}
          className={call.end ? "" : "qr-call-end"}
          label={call.end ? strings.close : strings.callHangUp}
          onClick={hangUp}
        />
      </div>
    </section>
  );
}

function Elapsed({ since }: { since: number }): ReactNode {
  const [, render] = useReducer((count: number) => count + 1, 0);
  useEffect(() => {
    const timer = setInterval(render, 1000);
    return () => clearInterval(timer);
  }, []);
  return <span role="timer">{duration((Date.now() - since) / 1000)}</span>;
}

function Devices({ call }: CallScreenProps): ReactNode {
  const { strings } = useConfig();
  const { setDevice } = useCalls();
  const disabled = call.media.room?.mayPublish === false;
  return (
    <>
      <IconButton
        icon={call.microphone ? "microphone" : "callMicrophoneOff"}
        label={strings.callMicrophone}
        aria-pressed={call.microphone}
        disabled={disabled}
        onClick={() => setDevice("microphone", !call.microphone)}
      />
      <IconButton
        icon={call.camera ? "callCamera" : "callCameraOff"}
        label={strings.callCamera}
        aria-pressed={call.camera}
        disabled={disabled}
        onClick={() => setDevice("camera", !call.camera)}
      />
    </>
  );
}

/** Says why there is no sound or picture. The bar leaves out what lasts for the whole call. */
function Notes({ call, full }: CallScreenProps & { full: boolean }): ReactNode {
  const { strings } = useConfig();
  const { startAudio } = useCalls();
  const { status, room, failures } = call.media;
  const failure = (device: string, error?: Error) =>
    error &&
    (error.name === "NotAllowedError"
      ? strings.callDeviceDenied(device)
      : strings.callDeviceFailed(device));
  const notes = [
    full && status === "none" && strings.callNoMedia,
    full && room?.mayPublish === false && strings.callListenOnly,
    status === "failed" && strings.callMediaFailed,
    failure(strings.callMicrophone, failures.microphone),
    failure(strings.callCamera, failures.camera),
  ];
  return (
    <div className="qr-call-notes" aria-live="polite">
      {notes.map((note) => note && <p key={note}>{note}</p>)}
      {room?.audioBlocked && (
        <button
          type="button"
          className="qr-button qr-primary"
          onClick={startAudio}
        >
          {strings.callStartAudio}
        </button>
      )}
    </div>
  );
}
