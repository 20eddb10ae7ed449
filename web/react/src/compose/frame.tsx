import {
  useEffect,
  useRef,
  useState,
  type ReactNode,
  type RefObject,
} from "react";
import { useConfig } from "../config.js";
import { frameContext } from "../frame-context.js";
import { useComposer, type ComposerState } from "../hooks/composer.js";
import { useFeatures, type Features } from "../hooks/features.js";
import {
  useAttachments,
  type Attachments,
} from "../hooks/media/attachments.js";
import { onEscape } from "../keyboard.js";
import { isTouchScreen } from "../layout.js";
import type { ComposerProps, FrameProps } from "../props.js";
import { Denied, Notices, PendingEditNote, Status } from "./notices.js";
import { useShortcodes } from "./shortcodes.js";

type DialogName =
  "DisappearingDialog" | "PollEditor" | "ScheduleDialog" | "ScheduledList";

interface FrameState {
  conversation: string;
  thread: string;
  composer: ComposerState;
  attachments: Attachments;
  features: Features;
  input: RefObject<HTMLTextAreaElement | null>;
  openDialog: (name: DialogName) => void;
  record: () => void;
}

const [Provider, useFrame] = frameContext<FrameState>("ComposerFrame");

/** Returns the state that a composer's parts share. */
export const useComposerFrame = useFrame;

/**
 * The bar around a composer's parts, and above it the reply, the attached files and other notes.
 * While the user may not write, it says why. Give it the props of `Composer`.
 */
export function ComposerFrame(props: ComposerProps & FrameProps): ReactNode {
  // A recording or a dialog must not follow the user into another conversation.
  return (
    <OpenComposer key={`${props.thread} ${props.conversation}`} {...props} />
  );
}

function OpenComposer({
  conversation,
  thread = "",
  autoFocus,
  className = "",
  children,
}: ComposerProps & FrameProps): ReactNode {
  const config = useConfig();
  const { AttachmentTray, VoiceRecorder } = config;
  const state = useComposer(conversation, thread);
  const features = useFeatures(conversation);
  const withEmoji = useShortcodes(state, features.emoji);
  // What the cluster would refuse stays in the draft.
  const composer = state.denial
    ? { ...state, canSubmit: false, submit: () => {} }
    : { ...state, submit: () => withEmoji(state.submit) };
  const attachments = useAttachments(conversation, thread);
  const { text, editing, denial, saveDraft } = composer;
  const edited = editing && (editing.id || editing.clientId);
  const subject = edited ?? composer.replyTo?.id;
  // The user can write on while slow mode counts down.
  const denied = denial?.reason === "slowMode" ? undefined : denial;
  const input = useRef<HTMLTextAreaElement>(null);
  const [recording, setRecording] = useState<boolean>();
  if (denied && recording) setRecording(undefined);
  const [dialog, setDialog] = useState<DialogName>();
  const OpenDialog = dialog && config[dialog];
  useEffect(() => {
    if (subject || ((autoFocus || recording === false) && !isTouchScreen()))
      input.current?.focus();
  }, [subject, edited, autoFocus, recording]);
  // The button that has opened a dialog may be gone when that closes.
  const hadDialog = useRef(false);
  useEffect(() => {
    if (hadDialog.current && !dialog && !isTouchScreen())
      input.current?.focus();
    hadDialog.current = !!dialog;
  }, [dialog]);
  useEffect(() => {
    // A tab that comes to the front may still have a draft that another has sent.
    const onChange = () => document.hidden && saveDraft();
    document.addEventListener("visibilitychange", onChange);
    return () => document.removeEventListener("visibilitychange", onChange);
  }, [saveDraft]);
  const place = { conversation, thread };
  const frame: FrameState = {
    ...place,
    composer,
    attachments,
    features,
    input,
    openDialog: (name) =>
      name === "ScheduleDialog"
        ? withEmoji(() => setDialog(name))
        : setDialog(name),
    record: () => setRecording(true),
  };
  const bar = (
    <div className="qr-composer-bar">
      <Provider value={frame}>{children}</Provider>
    </div>
  );
  return (
    <div
      className={`qr-composer ${className}`}
      onKeyDown={onEscape(subject && !denied ? composer.cancel : undefined)}
    >
      <Status {...place} denial={denial} onOpen={setDialog} />
      {!denied && <Notices {...place} composer={composer} />}
      {composer.pendingEdits.map((edit) => (
        <PendingEditNote
          key={edit.message.id}
          edit={edit}
          composer={composer}
        />
      ))}
      {!denied && <AttachmentTray {...place} />}
      {denied ? (
        <Denied conversation={conversation} denial={denied} text={text} />
      ) : recording ? (
        <VoiceRecorder
          {...place}
          onSend={composer.submit}
          onClose={() => setRecording(false)}
        />
      ) : (
        bar
      )}
      {OpenDialog && (
        <OpenDialog {...place} onClose={() => setDialog(undefined)} />
      )}
    </div>
  );
}
