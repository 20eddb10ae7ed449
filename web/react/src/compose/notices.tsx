import type { Message } from "@quorate/client";
import { useEffect, useReducer, type ReactNode } from "react";
import { useConfig, useStrings } from "../config.js";
import { denialText } from "../error-text.js";
import { pendingEditText } from "../headless/composer.js";
import { useAuthor } from "../headless/sender.js";
import { accountOf } from "../hooks/announcements.js";
import { useChat } from "../hooks/chats.js";
import { useDisappearing } from "../hooks/compose/disappearing.js";
import type { PendingEdit } from "../hooks/compose/edits.js";
import { useLinkPreview } from "../hooks/compose/link-preview.js";
import { useScheduled } from "../hooks/compose/scheduled.js";
import type { ComposerState } from "../hooks/composer.js";
import { useConnection } from "../hooks/connection.js";
import { useFeatures } from "../hooks/features.js";
import { useContactActions } from "../hooks/people/contact.js";
import { useRights, type Denial } from "../hooks/people/rights.js";
import { useSession } from "../hooks/provider.js";
import { Icon, IconButton } from "../icon.js";
import { findLinks } from "../message/links.js";
import { PreviewText } from "../message/preview.js";

interface Place {
  conversation: string;
  thread: string;
}

/** What the next message will be: a reply, an edit, too long, or with a link preview. */
export function Notices({
  conversation,
  thread,
  composer,
}: Place & { composer: ComposerState }): ReactNode {
  const { strings, linkPreview, LinkPreviewCard } = useConfig();
  const { text, editing, replyTo, excess } = composer;
  const { files } = useFeatures(conversation);
  const url =
    linkPreview && excess === 0
      ? findLinks(text).find(({ href }) => /^http/i.test(href))?.href
      : undefined;
  const link = useLinkPreview(conversation, thread, url, linkPreview);
  const sendAsFile = () => {
    composer.sendFiles([
      new File([text], "message.txt", { type: "text/plain" }),
    ]);
    composer.setText("");
  };
  return (
    <>
      {replyTo && <Subject message={replyTo} onCancel={composer.cancel} />}
      {editing && (
        <Subject message={editing} editing onCancel={composer.cancel} />
      )}
      {link.preview && (
        <div className="qr-composer-note">
          <LinkPreviewCard preview={link.preview} />
          <IconButton
            icon="close"
            label={strings.removeLinkPreview}
            onClick={link.dismiss}
          />
        </div>
      )}
      {excess > 0 && (
        <div className="qr-composer-note">
          <span className="qr-row-body qr-danger" role="alert">
            {strings.tooLong(excess)}
          </span>
          {files && !editing && !composer.denial && (
            <button type="button" className="qr-button" onClick={sendAsFile}>
              {strings.sendAsFile}
            </button>
          )}
        </div>
      )}
    </>
  );
}

function Subject({
  message,
  editing,
  onCancel,
}: {
  message: Message;
  editing?: boolean;
  onCancel: () => void;
}): ReactNode {
  const strings = useStrings();
  const sender = useAuthor(message);
  return (
    <div className="qr-composer-note">
      <Icon name={editing ? "edit" : "reply"} />
      <span className="qr-row-body" role="status">
        <b>{editing ? strings.editing : strings.replyingTo(sender)}</b>
        <PreviewText message={message} as="small" />
      </span>
      <IconButton icon="close" label={strings.cancel} onClick={onCancel} />
    </div>
  );
}

/** Says why a saved edit has not taken effect. One that is no longer in the input can be taken up again or discarded. */
export function PendingEditNote({
  edit,
  composer,
}: {
  edit: PendingEdit;
  composer: ComposerState;
}): ReactNode {
  const strings = useStrings();
  const connected = useConnection().status === "connected";
  const { failure, message, text } = edit;
  const open = composer.editing?.id === message.id && !composer.denial;
  return (
    <div className="qr-composer-note qr-pending-edit">
      <Icon name="clock" />
      <div className="qr-row-body" role="status">
        <span className={failure && "qr-danger"}>
          {pendingEditText(edit, connected, strings)}
        </span>
        {!open && <small dir="auto">{text}</small>}
      </div>
      {!composer.editing && (
        <IconButton
          icon="edit"
          label={strings.edit}
          onClick={() => composer.resumeEdit(edit)}
        />
      )}
      {!open && (
        <IconButton
          icon="trash"
          label={strings.discard}
          onClick={() => composer.discardEdit(edit)}
        />
      )}
    </div>
  );
}

/** Shows scheduled messages, the lifetime of new ones and slow mode. */
export function Status({
  conversation,
  thread,
  denial,
  onOpen,
}: Place & {
  denial?: Denial;
  onOpen: (dialog: "ScheduledList" | "DisappearingDialog") => void;
}): ReactNode {
  const strings = useStrings();
  const { scheduled } = useScheduled(conversation, thread);
  const { chatSeconds, nextSeconds } = useDisappearing(conversation, thread);
  const { disappearing } = useFeatures(conversation);
  const failed = scheduled.filter(({ failure }) => failure).length;
  const seconds = nextSeconds || chatSeconds;
  return (
    <div className="qr-chips qr-composer-status">
      {scheduled.length > 0 && (
        <button
          type="button"
          className="qr-chip"
          onClick={() => onOpen("ScheduledList")}
        >
          <Icon name="clock" />
          <span>{strings.scheduledCount(scheduled.length)}</span>
          {failed > 0 && (
            <span className="qr-danger">{strings.scheduledFailed(failed)}</span>
          )}
        </button>
      )}
      {seconds > 0 && (
        <button
          type="button"
          className="qr-chip"
          disabled={!disappearing}
          onClick={() => onOpen("DisappearingDialog")}
        >
          <Icon name="hourglass" />
          <span>
            {strings[nextSeconds ? "nextDisappears" : "chatDisappears"](
              strings.lifetime(seconds),
            )}
          </span>
        </button>
      )}
      {denial?.reason === "slowMode" && <Countdown denial={denial} />}
    </div>
  );
}

function Countdown({ denial }: { denial: Denial }): ReactNode {
  const { strings, formats } = useConfig();
  const [, tick] = useReducer((ticks: number) => ticks + 1, 0);
  useEffect(() => {
    const timer = setInterval(tick, 250);
    return () => clearInterval(timer);
  }, []);
  return <small role="timer">{denialText(denial, strings, formats)}</small>;
}

function Unblock({ conversation }: { conversation: string }): ReactNode {
  const strings = useStrings();
  const { report } = useSession();
  const peer = useChat(conversation)?.peer;
  const { setBlocked } = useContactActions(peer ?? "");
  return (
    peer && (
      <button
        type="button"
        className="qr-button"
        onClick={() => void setBlocked(false).catch(report)}
      >
        {strings.unblock}
      </button>
    )
  );
}

/** Stands in for the input while the user may not write. */
export function Denied({
  conversation,
  denial,
  text,
}: {
  conversation: string;
  denial: Denial;
  text: string;
}): ReactNode {
  const { strings, formats, AccountActions } = useConfig();
  const official = accountOf(useRights(conversation).info) === conversation;
  return (
    <div className="qr-composer-denied">
      <p role="status">{denialText(denial, strings, formats)}</p>
      {official && <AccountActions account={conversation} />}
      {denial.reason === "blocked" && <Unblock conversation={conversation} />}
      {text.trim() && (
        <details>
          <summary>{strings.draftKept}</summary>
          <p className="qr-text" dir="auto" tabIndex={0}>
            {text}
          </p>
        </details>
      )}
    </div>
  );
}
