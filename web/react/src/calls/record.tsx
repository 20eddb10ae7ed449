import { useState, type ReactNode } from "react";
import { useConfig } from "../config.js";
import { callSummary, hasMissed } from "../headless/preview.js";
import { useStartCall } from "../hooks/calls/calls.js";
import { useUser } from "../hooks/provider.js";
import { Icon } from "../icon.js";
import { useCallKind } from "./buttons.js";
import type { CallRecordProps } from "./props.js";

/** A past call in the chat, with its outcome for this user, and a button to call back. */
export function CallRecord({ conversation, call }: CallRecordProps): ReactNode {
  const { strings, CallPicker } = useConfig();
  const user = useUser();
  const kind = useCallKind(conversation);
  const start = useStartCall();
  const [picking, setPicking] = useState(false);
  const { caller, invitees, video } = call;
  const missed = hasMissed(call, user);
  return (
    <div className="qr-card qr-call-record" data-missed={missed || undefined}>
      <Icon name={video ? "callCamera" : "call"} />
      <div>
        <p>{callSummary(call, strings, user)}</p>
        {kind && (
          <button
            type="button"
            disabled={!start}
            onClick={() =>
              kind === "group"
                ? setPicking(true)
                : start?.(conversation, { video })
            }
          >
            {caller === user ? strings.callAgain : strings.callBack}
          </button>
        )}
      </div>
      {picking && (
        <CallPicker
          conversation={conversation}
          users={[caller, ...invitees.map((one) => one.user)]}
          onClose={() => setPicking(false)}
        />
      )}
    </div>
  );
}
