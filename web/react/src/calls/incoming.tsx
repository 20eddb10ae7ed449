import { useEffect, useRef, useState, type ReactNode } from "react";
import { flushSync } from "react-dom";
import { useConfig } from "../config.js";
import { Dialog } from "../dialog.js";
import { isMuted, titleOf } from "../headless/chats.js";
import { useCalls } from "../hooks/calls/calls.js";
import { useChatFields } from "../hooks/chats.js";
import { usePerson } from "../hooks/people.js";
import { Icon, IconButton } from "../icon.js";
import { isCharacter } from "../keyboard.js";
import { focusedElement } from "../layout.js";
import type { IncomingCallProps } from "./props.js";
import { useHiddenAlert, useTone } from "./ring.js";

const fields = ["conversation", "title", "peer", "notify"] as const;

/** Rings, and asks whether to accept. If the user closes it, a silent bar remains. A muted chat has only the bar, and so has a user who is typing. */
export function IncomingCall({ call }: IncomingCallProps): ReactNode {
  const { strings, callMedia, Avatar } = useConfig();
  const { current, accept, decline } = useCalls();
  const chat = useChatFields(call.conversation, fields);
  const profile = usePerson(call.caller)?.profile;
  const [silenced, setSilenced] = useState(false);
  const [typing, setTyping] = useState(() => {
    const field = focusedElement() as HTMLInputElement | null;
    return (
      !!field?.isContentEditable ||
      (typeof field?.selectionStart === "number" && field.value !== "")
    );
  });
  const name = (chat?.peer && chat.title) || profile?.name || call.caller;
  const group = chat && !chat.peer && titleOf(chat, strings);
  const kind = call.video
    ? strings.callIncomingVideo
    : strings.callIncomingVoice;
  const busy = !!current && !current.end;
  const loud = !silenced && !(chat && isMuted(chat));
  useTone(loud ? (busy ? "waiting" : "incoming") : undefined);
  useHiddenAlert(loud ? strings.callFrom(name) : undefined, kind, call.id);
  // The dialog would focus a button, which the next space of a typing user would press.
  const body = useRef<HTMLDivElement>(null);
  useEffect(() => body.current?.focus(), [loud]);
  const acceptLabel = busy ? strings.callEndAndAccept : strings.callAccept;
  const acceptIcon = call.video ? "callCamera" : "call";
  if (!loud || typing)
    return (
      <section className="qr-call-bar" aria-label={kind}>
        <div className="qr-row-body" role="status">
          <b dir="auto">{strings.callFrom(name)}</b>
          <small dir="auto">{group || kind}</small>
        </div>
        {loud && (
          <IconButton
            icon="muted"
            label={strings.callSilence}
            onClick={() => setSilenced(true)}
          />
        )}
        <IconButton
          icon="hangUp"
          className="qr-call-end"
          label={strings.callDecline}
          onClick={() => decline(call)}
        />
        <IconButton
          icon={acceptIcon}
          className="qr-call-accept"
          label={acceptLabel}
          onClick={() => accept(call)}
        />
      </section>
    );
  return (
    <Dialog label={kind} onClose={() => setSilenced(true)}>
      <div
        ref={body}
        className="qr-incoming"
        tabIndex={-1}
        // The closing dialog gives the focus back in time for the character.
        onKeyDown={(event) =>
          isCharacter(event) && flushSync(() => setTyping(true))
        }
      >
        <Avatar id={call.caller} name={name} url={profile?.avatar} />
        <h2 dir="auto">{name}</h2>
        {group && <p dir="auto">{group}</p>}
        {!callMedia && <small>{strings.callNoMedia}</small>}
        <div className="qr-incoming-answers">
          <button type="button" onClick={() => decline(call)}>
            <span className="qr-icon-button qr-call-end">
              <Icon name="hangUp" />
            </span>
            <span>{strings.callDecline}</span>
          </button>
          <button type="button" onClick={() => accept(call)}>
            <span className="qr-icon-button qr-call-accept">
              <Icon name={acceptIcon} />
            </span>
            <span>{acceptLabel}</span>
          </button>
        </div>
        {call.video && callMedia && (
          <button
            type="button"
            className="qr-button"
            onClick={() => accept(call, { camera: false })}
          >
            {strings.callAcceptVoice}
          </button>
        )}
      </div>
    </Dialog>
  );
}
