import {
  useEffect,
  useLayoutEffect,
  useRef,
  useState,
  type KeyboardEvent,
  type ReactNode,
} from "react";
import { useConfig, useStrings } from "./config.js";
import {
  useAttachments,
  useComposer,
  type ComposerState,
} from "./hooks/index.js";
import { Icon, IconButton } from "./icon.js";
import { isComposing, onEscape } from "./keyboard.js";
import { previewOf } from "./message/preview.js";
import { useAuthor } from "./message/sender.js";
import { canRecord } from "./voice-recorder.js";
import type { ComposerProps } from "./props.js";

const isTouchScreen = () => matchMedia("(pointer: coarse)").matches;

/** The message input, with replies, edits, files and voice messages. */
export function Composer(props: ComposerProps): ReactNode {
  // A recording or a pasted file must not follow the user into another conversation.
  return (
    <OpenComposer key={`${props.thread} ${props.conversation}`} {...props} />
  );
}

function OpenComposer({
  conversation,
  thread,
  autoFocus,
}: ComposerProps): ReactNode {
  const { strings, AttachmentTray, VoiceRecorder } = useConfig();
  const composer = useComposer(conversation, thread);
  const attachments = useAttachments(conversation, thread);
  const { text, editing, saveDraft } = composer;
  const subject = editing ?? composer.replyTo;
  const input = useRef<HTMLTextAreaElement>(null);
  const picker = useRef<HTMLInputElement>(null);
  const [recording, setRecording] = useState<boolean>();
  useEffect(() => {
    if (subject || ((autoFocus || recording === false) && !isTouchScreen()))
      input.current?.focus();
  }, [subject, autoFocus, recording]);
  useEffect(() => {
    document.addEventListener("visibilitychange", saveDraft);
    return () => document.removeEventListener("visibilitychange", saveDraft);
  }, [saveDraft]);
  useLayoutEffect(() => fitHeight(input.current), [text]);
  const submit = () => {
    composer.submit();
    input.current?.focus();
  };
  const onKeyDown = (event: KeyboardEvent) => {
    if (
      event.key !== "Enter" ||
      event.shiftKey ||
      isComposing(event) ||
      isTouchScreen()
    )
      return;
    event.preventDefault();
    submit();
  };
  const takeFiles = (
    event: { preventDefault(): void },
    { files }: DataTransfer,
  ) => {
    if (files.length === 0) return;
    event.preventDefault();
    attachments.add(files);
  };
  const label = thread ? strings.replyInThread : strings.message;
  return (
    <div
      className="qr-composer"
      onKeyDown={onEscape(subject && composer.cancel)}
    >
      <Notices composer={composer} />
      <AttachmentTray conversation={conversation} thread={thread} />
      {recording ? (
        <VoiceRecorder
          conversation={conversation}
          thread={thread}
          onSend={composer.submit}
          onClose={() => setRecording(false)}
        />
      ) : (
        <div className="qr-composer-bar">
          <IconButton
            icon="attach"
            label={strings.attach}
            disabled={!!editing}
            onClick={() => picker.current?.click()}
          />
          <input
            ref={picker}
            type="file"
            multiple
            hidden
            onChange={({ target }) => {
              attachments.add(target.files ?? []);
              if (!isTouchScreen()) input.current?.focus();
              target.value = "";
            }}
          />
          <textarea
            ref={input}
            rows={1}
            dir={text ? "auto" : undefined}
            aria-label={label}
            placeholder={label}
            aria-invalid={composer.excess > 0}
            value={text}
            onChange={({ target }) => composer.setText(target.value)}
            onKeyDown={onKeyDown}
            // Office programs copy a picture of the text along with it.
            onPaste={(event) =>
              event.clipboardData.getData("text/plain") ||
              takeFiles(event, event.clipboardData)
            }
          />
          {!text && !editing && canRecord() && (
            <IconButton
              icon="microphone"
              label={strings.record}
              onClick={() => setRecording(true)}
            />
          )}
          <IconButton
            icon={editing ? "check" : "send"}
            className="qr-primary"
            label={editing ? strings.save : strings.send}
            disabled={!composer.canSubmit}
            onClick={submit}
          />
        </div>
      )}
    </div>
  );
}

function Notices({ composer }: { composer: ComposerState }): ReactNode {
  const strings = useStrings();
  const { editing, excess } = composer;
  const subject = editing ?? composer.replyTo;
  const sender = useAuthor(subject);
  const sendAsFile = () => {
    composer.sendFiles([
      new File([composer.text], "message.txt", { type: "text/plain" }),
    ]);
    composer.setText("");
  };
  return (
    <>
      {subject && (
        <div className="qr-composer-note">
          <Icon name={editing ? "edit" : "reply"} />
          <span className="qr-row-body" role="status">
            <b>{editing ? strings.editing : strings.replyingTo(sender)}</b>
            <small dir="auto">{previewOf(subject, strings)}</small>
          </span>
          <IconButton
            icon="close"
            label={strings.cancel}
            onClick={composer.cancel}
          />
        </div>
      )}
      {excess > 0 && (
        <div className="qr-composer-note">
          <span className="qr-row-body qr-danger" role="alert">
            {strings.tooLong(excess)}
          </span>
          {!editing && (
            <button type="button" className="qr-button" onClick={sendAsFile}>
              {strings.sendAsFile}
            </button>
          )}
        </div>
      )}
    </>
  );
}

function fitHeight(input: HTMLTextAreaElement | null): void {
  if (!input || CSS.supports("field-sizing", "content")) return;
  input.style.height = "";
  if (input.value) input.style.height = `${input.scrollHeight}px`;
}
